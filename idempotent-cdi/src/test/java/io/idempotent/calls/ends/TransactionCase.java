// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.ends;

import java.util.Arrays;
import java.util.stream.Stream;

/** One cell of the table of ends: a shape, called in an outer transaction or not, and what happens. */
record TransactionCase(Shape shape, boolean inOuter, End end) {

    static Stream<TransactionCase> all() {
        return Arrays.stream(Shape.values())
                .flatMap(shape -> Stream.of(false, true)
                        .flatMap(inOuter ->
                                Arrays.stream(End.values()).map(end -> new TransactionCase(shape, inOuter, end))))
                .filter(TransactionCase::canOccur);
    }

    String section() {
        return shape.words + (inOuter ? ", called inside a transaction" : ", called outside a transaction");
    }

    /** A rejected call has only one end, and some ends need a transaction. */
    private boolean canOccur() {
        if (shape.isRefused(inOuter)) {
            return end == End.COMMIT;
        }
        return switch (end) {
            case OUTER_ROLLBACK -> inOuter;
            case ROLLBACK_ONLY, COMMIT_FAILS, TIME_OUT -> shape.work(inOuter) != Shape.Work.NONE;
            default -> true;
        };
    }

    @Override
    public String toString() {
        return section() + ": " + end.words;
    }
}
