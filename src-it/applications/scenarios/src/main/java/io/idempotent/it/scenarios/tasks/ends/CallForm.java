// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks.ends;

/** The forms of a call that {@link BackgroundCalls} makes. Each adds one cart. */
public enum CallForm {
    OWN_TRANSACTION,
    /** The caller's transaction pauses after the call has returned. */
    CALLERS_TRANSACTION,
    WITHOUT_KEY,
    /** The method has no transaction, and calls a transactional service. */
    INNER_TRANSACTION,
    /** The method uses no JPA. The caller's transaction pauses after the call has returned. */
    JDBC,
    EJB
}
