// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.time.Duration;
import java.util.List;

import io.idempotent.IdempotencyContext;

/** What PostgreSQL's reservations gain by not waiting for the disk. An operation that has read a fencing token does wait. */
final class AsyncCommitPart implements Part {
    private static final List<Integer> DELAY_MILLIS = List.of(0, 1);

    @Override
    public void run(Setting setting) throws Exception {
        Grid gains = new Grid();
        try (PostgresUnderTest server = new PostgresUnderTest();
                DurableApplication application =
                        new DurableApplication(server, server.port(), server.createDatabase())) {
            IdempotentLedger library = application.bean(IdempotentLedger.class);
            Ledger ledger = application.bean(Ledger.class);
            library.reservedAfter("first", application.bean(IdempotencyContext.class)::fence);
            Way async = Way.first("asynchronous", library::reservedWithResult);
            Way sync = Way.first("synchronous", key -> library.reservedAfter(key, () -> {}));
            Way.warmUp(List.of(async, sync));
            for (int delay : DELAY_MILLIS) {
                server.delayFlushes(Duration.ofMillis(delay));
                for (int callers : List.of(1, Selection.callers())) {
                    Load load = Load.of(callers, Rounds.SLICE);
                    gains.add(
                            delay == 0 ? "local disk" : "each flush " + delay + " ms slower",
                            callers == 1 ? "1 caller" : callers + " callers",
                            Rounds.ratio(
                                    setting.length(),
                                    () -> async.measure(ledger::runs, load).perSecond(),
                                    () -> sync.measure(ledger::runs, load).perSecond()));
                }
            }
        }
        gains.publish(setting.report(), Page.INTERNALS, "PostgreSQL's asynchronous commit, compared with synchronous");
    }
}
