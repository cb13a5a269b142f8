// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse;

import io.idempotent.it.warehouse.app.Bookings;
import io.idempotent.it.warehouse.app.Failures;
import io.idempotent.it.warehouse.app.Stock;

/** One HTTP request and its response. The times are those of {@link System#nanoTime}. */
record Try(Request request, int node, long sentAt, long endedAt, int status, String body) {
    /** The status of a try whose connection has failed. */
    static final int NO_RESPONSE = 0;

    /** The status of a try whose client has stopped waiting. */
    static final int HANGS = -1;

    /** What a response says. */
    enum Outcome {
        ACKNOWLEDGED,
        NOT_DUE,
        SKIPPED,
        IN_PROGRESS,
        TRANSACTION_LOST,
        /** The client has asked for this failure. */
        ROLLED_BACK,
        /** The pool, the database or the node has failed, or a lease has expired. The try may have had its effect. */
        FAILED,
        /** The try has not ended, or its response forbids a retry. */
        DEAD_END
    }

    Outcome outcome() {
        return switch (status) {
            case 200 ->
                switch (body) {
                    case Bookings.SKIPPED -> Outcome.SKIPPED;
                    case Bookings.NOT_DUE -> Outcome.NOT_DUE;
                    default -> Outcome.ACKNOWLEDGED;
                };
            case 409 ->
                body.contains("in-progress")
                        ? Outcome.IN_PROGRESS
                        : body.contains("lease-lost") ? Outcome.FAILED : Outcome.DEAD_END;
            case 503 -> body.startsWith(Failures.TRANSACTION_LOST) ? Outcome.TRANSACTION_LOST : Outcome.FAILED;
            case 500 -> body.equals(Stock.PlannedFailure.class.getName()) ? Outcome.ROLLED_BACK : Outcome.FAILED;
            case NO_RESPONSE -> Outcome.FAILED;
            default -> Outcome.DEAD_END;
        };
    }

    boolean isAcknowledged() {
        return outcome() == Outcome.ACKNOWLEDGED;
    }

    /** Returns whether the library has kept this try from a lock or a key. */
    boolean isTurnedAway() {
        return switch (outcome()) {
            case SKIPPED, IN_PROGRESS, TRANSACTION_LOST -> true;
            default -> false;
        };
    }

    boolean needsRetry() {
        return switch (outcome()) {
            case IN_PROGRESS, TRANSACTION_LOST, ROLLED_BACK, FAILED -> true;
            default -> false;
        };
    }

    @Override
    public String toString() {
        return "%d..%d ms, node %d: %s -> %d %s"
                .formatted(sentAt / 1_000_000, endedAt / 1_000_000, node, request.path(), status, body);
    }
}
