// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

/**
 * A check that fails a transaction's commit by throwing. It also runs before a result is recorded there, so that the record
 * does not depend on a rollback. A pool that has lost its container can fail to roll back, and then commit.
 */
public record CommitCondition(Runnable check) {
    /** Runs the check after all other callbacks of the commit. Only the latest condition also precedes a result. */
    public void addTo(Transaction transaction) {
        transaction.lastBeforeCommit(check);
        transaction.put(CommitCondition.class, this);
    }

    static void require(Transaction transaction) {
        if (transaction.get(CommitCondition.class).orElse(null) instanceof CommitCondition condition) {
            condition.check.run();
        }
    }
}
