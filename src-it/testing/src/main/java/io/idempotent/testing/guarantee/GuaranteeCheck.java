// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing.guarantee;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** The guarantee, as a sender and the business table see it. It knows nothing of the library. */
public final class GuaranteeCheck {
    private static final int MOST_FAILURES = 4;
    private static final Duration MOST_BUSY = Duration.ofSeconds(10);

    private GuaranteeCheck() {}

    public enum Reply {
        ACKNOWLEDGED,
        /** Finally. */
        REJECTED,
        FAILED,
        /** Retry later. */
        BUSY
    }

    public enum Breach {
        /** It has two rows. */
        DOUBLED,
        /** It is acknowledged, and has no row. */
        LOST,
        /** Its fault has passed, and it is never acknowledged. */
        STUCK
    }

    /** An event and its receiver. */
    public interface Subject {
        Reply deliver();

        /** Lets the time pass after which a receiver gives up on what it could not finish. */
        void timePasses();

        boolean isValid();

        /** For each of its items. */
        List<Long> rows();
    }

    /** Retries until the event is acknowledged or rejected, and then sends a prompt and a late duplicate. */
    public static Optional<Breach> check(Subject event) {
        Reply reply = retry(event);
        // A sender stops here, so the duplicates must not be what books the event.
        if (reply == Reply.ACKNOWLEDGED && event.rows().contains(0L)) {
            return Optional.of(Breach.LOST);
        }
        Reply prompt = event.deliver();
        event.timePasses();
        Reply late = retry(event);
        List<Long> rows = event.rows();
        if (rows.stream().anyMatch(count -> count > 1)) {
            return Optional.of(Breach.DOUBLED);
        }
        if (rows.contains(0L) && List.of(reply, prompt, late).contains(Reply.ACKNOWLEDGED)) {
            return Optional.of(Breach.LOST);
        }
        return reply == (event.isValid() ? Reply.ACKNOWLEDGED : Reply.REJECTED)
                ? Optional.empty()
                : Optional.of(Breach.STUCK);
    }

    private static Reply retry(Subject event) {
        long until = System.nanoTime() + MOST_BUSY.toNanos();
        int failures = 0;
        int waits = 0;
        while (true) {
            Reply reply = event.deliver();
            if (reply == Reply.BUSY && System.nanoTime() - until < 0) {
                LockSupport.parkNanos(Duration.ofMillis(waits).toNanos());
                if (++waits > 2) {
                    event.timePasses();
                }
            } else if (reply != Reply.FAILED || ++failures == MOST_FAILURES) {
                return reply;
            }
        }
    }
}
