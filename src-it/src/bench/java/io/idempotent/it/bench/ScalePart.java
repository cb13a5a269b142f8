// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;

import io.idempotent.internal.sql.SqlStore;
import io.idempotent.internal.sql.admin.SqlAdmin;

/** Figure 8, in SQL: first calls on a table with ten million records, beside those on an empty one. */
final class ScalePart implements Part {
    private static final int RECORDS = 10_000_000;
    private static final int EXPIRED_PER_ROUND = 6_000;
    private static final int CALLERS = 8;

    private final Grid results = new Grid();

    /** First calls on one of the two databases. */
    private record Side(String name, String database, Way calls, Ledger ledger) {
        Side(String name, String database, DurableApplication application) {
            this(name, database, firstCalls(application), application.bean(Ledger.class));
        }

        double perSecond(Load load) throws Exception {
            return calls.measure(ledger::runs, load).perSecond();
        }
    }

    @Override
    public void run(Setting setting) throws Exception {
        int records = setting.length().scaled(RECORDS);
        try (PostgresUnderTest server = new PostgresUnderTest()) {
            String empty = server.createDatabase();
            String full = server.createDatabase();
            // An application creates the tables, and must not look at them while they are filled.
            new DurableApplication(server, server.port(), full).close();
            StoredRecords.fill(server, full, records);
            results.add("MB per million records, with indexes", "result", server.storedBytes(full) / records);
            try (DurableApplication onEmpty = new DurableApplication(server, server.port(), empty);
                    DurableApplication onFull = new DurableApplication(server, server.port(), full)) {
                Side few = new Side("empty", empty, onEmpty);
                Side many = new Side("full", full, onFull);
                few.perSecond(Load.of(CALLERS, Duration.ofSeconds(1)));
                server.analyze(empty);
                Load.warmUp(
                        2,
                        (caller, number) ->
                                (number % 2 == 0 ? few : many).calls.work().call(caller, number));
                measure(setting, server, few, many, BareSqlStore.on(onFull.pool()));
            }
        }
        results.publish(setting.report(), "PostgreSQL with " + Series.number(records) + " records");
    }

    private void measure(Setting setting, PostgresUnderTest server, Side few, Side many, SqlStore store)
            throws Exception {
        Load load = Load.of(CALLERS, setting.length().slice(6, 2));
        int expired = setting.length().scaled(EXPIRED_PER_ROUND);
        Series quiet = new Series(new ArrayList<>());
        Series purging = new Series(new ArrayList<>());
        Series purged = new Series(new ArrayList<>());
        for (int round = 1; round <= setting.length().rounds(); round++) {
            server.execute(
                    many.database,
                    "UPDATE idempotency_reservation SET expires_at = id WHERE id BETWEEN " + ((round - 1) * expired + 1)
                            + " AND " + round * expired);
            double stored = many.perSecond(load);
            double base = few.perSecond(load);
            CompletableFuture<Integer> purge = CompletableFuture.supplyAsync(() -> purge(store));
            Load.Done beside = Load.of(CALLERS, Duration.ofMinutes(1)).until(purge::isDone, many.calls.work());
            if (purge.join() != expired) {
                throw new IllegalStateException("Purged " + purge.join() + " records of " + expired);
            }
            quiet.values().add(stored / base);
            purging.values().add(beside.perSecond() / base);
            purged.values().add((double) expired / beside.calls());
        }
        addRatio(setting.report(), "between purges", quiet);
        addRatio(setting.report(), "during a purge", purging);
        results.add("records that this purge deletes per call", "result", purged);
    }

    private void addRatio(Report report, String when, Series ratio) {
        String what = "reserved calls, to those on an empty table,";
        report.add(Figure.atLeast(8, what, when, ratio.median(), 0.9, "ratios " + ratio.text()));
        results.add(what + " " + when, "result", ratio);
    }

    private static Way firstCalls(DurableApplication application) {
        return Way.first("reserved", application.bean(IdempotentLedger.class)::reservedWithResult);
    }

    private static int purge(SqlStore store) {
        try {
            return SqlAdmin.of(store).purge().run();
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }
}
