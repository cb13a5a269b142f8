// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

/** Where the record of a call lives. */
public enum Durability {
    /**
     * {@link #DURABLE} where {@code idempotent.datasource} is set and {@code idempotent.store} is not {@code memory},
     * otherwise {@link #VOLATILE}.
     */
    AUTO,
    /**
     * A row in the application's database is the truth. For a method that is itself transactional on that datasource,
     * its effect commits exactly once per key within retention.
     */
    DURABLE,
    /**
     * A record in Redis alone: while Redis keeps its data and the owner its lease, one attempt at a time, and none after
     * a success that was recorded. What Redis loses, or is not told because the process died or Redis did not answer
     * after the effect, runs again.
     */
    VOLATILE,
    /**
     * {@link #DURABLE} with one commit instead of two, for a method with {@code @Transactional(REQUIRED)} and a key from its
     * arguments. The method's own transaction inserts the row, as the caller's does for a method that joins it.
     *
     * <p>The key is held for as long as the database keeps that transaction: there is no lease and no fence, and operators do not
     * see a running call. Where the answer to the commit is lost, the caller gets the container's exception, and its next call gets
     * the result. {@link WhenInProgress#WAIT}, {@link Idempotent#replayOn()} and {@link Recovery#RECONCILE} do not deploy with it.
     */
    CLAIMED
}
