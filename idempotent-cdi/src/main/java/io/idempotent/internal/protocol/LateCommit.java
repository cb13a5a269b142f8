// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import io.idempotent.internal.protocol.store.RecordWatch;
import io.idempotent.internal.support.settings.Message;

/**
 * Keeps a transaction from committing a record that has expired. The retention starts when the method returns, but
 * JPA's flush, or the rest of a caller's transaction, can take longer than a short retention.
 */
final class LateCommit {
    /** A commit is late if this fraction of the retention has passed. A prompt commit needs no further statement. */
    private static final int TOLERATED_FRACTION = 5;

    private final Attempt attempt;
    private final AtomicLong writtenAt = new AtomicLong(System.nanoTime());

    private LateCommit(Attempt attempt) {
        this.attempt = attempt;
    }

    /** Follows the transaction in which the attempt has just written its outcome. */
    static void restartRetentionIfLate(Attempt attempt, Transaction transaction) {
        if (attempt.call().definition().hasShortRetention() && attempt.store().completesInTransaction()) {
            LateCommit commit = new LateCommit(attempt);
            // An application's store cannot restart a retention, so it only gets the warning.
            RecordWatch.of(attempt.store())
                    .ifPresent(records -> transaction.beforeCommit(() -> commit.restartRetention(records)));
            transaction.onEnd(commit::warnIfExpired);
        }
    }

    private void restartRetention(RecordWatch records) {
        long now = System.nanoTime();
        if (hasPassed(attempt.call().retention().dividedBy(TOLERATED_FRACTION))) {
            attempt.completion()
                    .filter(written -> records.restartRetention(attempt.hold(), written))
                    .ifPresent(restarted -> writtenAt.set(now));
        }
    }

    private void warnIfExpired(Transaction.End end) {
        if (end == Transaction.End.COMMITTED && hasPassed(attempt.call().retention())) {
            attempt.warnings()
                    .everyMinute(
                            Message.COMMIT_OUTLASTED_RETENTION,
                            "a commit took longer than the retention, so a duplicate can run again."
                                    + " Find out why the commit was slow, or raise 'retention'");
        }
    }

    private boolean hasPassed(Duration time) {
        return System.nanoTime() - writtenAt.get() > time.toNanos();
    }
}
