// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks.ends;

/** Describes what happens at the end of a method's transaction. */
public enum Ending {
    COMMIT,
    /** The flush updates the returned cart, or inserts it, and also violates a constraint. */
    CONSTRAINT,
    /** The flush updates the returned cart, and then finds that another cart has a newer version. */
    STALE_VERSION,
    /** The flush inserts a {@link CartItem}. */
    QUERYING_GETTER,
    /** The flush inserts a merged cart, which EclipseLink has not loaded, with a {@link CartItem}. */
    MERGED_CART,
    /** The flush inserts a {@link CartFee}, and raises the cart's version. */
    STATIC_GETTER,
    /** The method persists its cart, and then adds a transactional task. */
    TASK,
    /** The method adds a transactional task, and an observer persists the cart when the commit begins. */
    TASK_BEFORE_JPA
}
