// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;

import io.idempotent.internal.store.sql.admin.PacedPurge;
import io.idempotent.internal.store.sql.admin.SqlAdmin;

/** First calls on a table with ten million records, beside those on an empty one, and during a purge. */
final class ScalePart implements Part {
    private static final int RECORDS = 10_000_000;
    private static final String COLUMN = "PostgreSQL";

    private final Grid results = new Grid();

    @Override
    public void run(Setting setting) throws Exception {
        int records = setting.length().scaled(RECORDS);
        try (PostgresUnderTest server = new PostgresUnderTest()) {
            String full = server.createDatabase();
            // An application creates the tables, and must not look at them while they are filled.
            new DurableApplication(server, server.port(), full).close();
            StoredRecords.fill(server, full, records);
            results.add("bytes per record, freshly packed", COLUMN, server.storedBytes(full) / records);
            try (DurableApplication onEmpty = new DurableApplication(server, server.port(), server.createDatabase());
                    DurableApplication onFull = new DurableApplication(server, server.port(), full)) {
                Way.warmUp(List.of(calls("empty", onEmpty), calls("full", onFull)));
                compare(
                        setting,
                        meter(server, "empty", onEmpty, Rounds.SLICE),
                        meter(server, "full", onFull, Rounds.SLICE));
                duringPurge(setting, server, onFull);
            }
        }
        results.publish(setting.report(), Page.INTERNALS, "With " + Series.number(records) + " records");
    }

    private void compare(Setting setting, Meter empty, Meter full) throws Exception {
        results.add(
                "reserved calls, compared with an empty table",
                COLUMN,
                Rounds.ratio(setting.length(), full::slice, empty::slice));
        setting.report().costs(COLUMN, List.of(full, empty));
    }

    /** A slice lasts from one step of the purge to the next. The purge does not see the slices in between. */
    private void duringPurge(Setting setting, PostgresUnderTest server, DurableApplication application)
            throws Exception {
        Meter purging = meter(server, "during a purge", application, PacedPurge.STEP_INTERVAL);
        Meter quiet = meter(server, "between purges", application, PacedPurge.STEP_INTERVAL);
        AtomicLong added = new AtomicLong();
        PacedPurge purge =
                PacedPurge.of(SqlAdmin.of(BareSqlStore.on(application.pool())).purge(), Duration.ZERO, added::get);
        for (int warmUp = 0; warmUp < setting.length().inProportion(200); warmUp++) {
            purge.step();
        }
        Series perCall = new Series(new ArrayList<>());
        Callable<Double> withStep = () -> {
            FutureTask<Long> step = new FutureTask<>(purge::step);
            new Thread(step).start();
            double perSecond = purging.slice();
            double removed = step.get();
            perCall.values().add(removed / (purging.messages() - added.getAndSet(purging.messages())));
            return perSecond;
        };
        results.add(
                "reserved calls during a purge, compared with none",
                COLUMN,
                Rounds.ratio(setting.length(), withStep, quiet::slice));
        results.add("records purged per record added", COLUMN, perCall);
        setting.report().costs(COLUMN, List.of(purging, quiet));
    }

    private static Meter meter(PostgresUnderTest server, String name, DurableApplication application, Duration slice) {
        return new Meter(
                server,
                application.bean(Ledger.class)::runs,
                calls(name, application),
                Load.of(Selection.callers(), slice));
    }

    private static Way calls(String name, DurableApplication application) {
        return Way.first(name, application.bean(IdempotentLedger.class)::reservedWithResult);
    }
}
