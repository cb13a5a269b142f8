// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.util.ArrayList;

import io.idempotent.internal.cdi.HttpBridge;
import io.idempotent.internal.operator.ConsoleData;
import io.idempotent.internal.operator.SearchResult;

/** Measures the console's search by a part of a key, on PostgreSQL, for a part that three of many records have. */
final class SearchPart implements Part {
    private static final int RECORDS = 3_000_000;
    private static final int SEARCHES = 6;
    private static final String KEY = "SO-7";

    @Override
    public void run(Setting setting) throws Exception {
        int records = setting.length().scaled(RECORDS);
        try (PostgresUnderTest server = new PostgresUnderTest()) {
            String database = server.createDatabase();
            // An application creates the tables, and must not look at them while they are filled.
            new DurableApplication(server, server.port(), database).close();
            StoredRecords.fill(server, database, records);
            try (DurableApplication application = new DurableApplication(server, server.port(), database)) {
                callThreeOperations(application.bean(IdempotentLedger.class));
                measure(server, application.bean(HttpBridge.class).console())
                        .report(setting.report(), "A search of " + Series.number(records) + " records");
            }
        }
    }

    private static void callThreeOperations(IdempotentLedger ledger) throws Exception {
        ledger.claimed(KEY);
        ledger.reservedWithResult(KEY);
        ledger.reservedAfter(KEY, () -> {});
    }

    private static Grid measure(PostgresUnderTest server, ConsoleData console) throws Exception {
        Series seconds = new Series(new ArrayList<>());
        Series cpuSeconds = new Series(new ArrayList<>());
        for (int i = 0; i < SEARCHES; i++) {
            long begin = System.nanoTime();
            DatabaseUnderTest.Cpu cpu = server.spentOn(() -> search(console));
            seconds.values().add((System.nanoTime() - begin) / 1e9);
            cpuSeconds.values().add(cpu.server() / 1e6);
        }
        Grid figures = new Grid();
        figures.add("seconds", server.name(), seconds);
        figures.add("seconds of database CPU", server.name(), cpuSeconds);
        return figures;
    }

    /** A search that runs into its timeout has a gap, and must not count as a measurement. */
    private static SearchResult search(ConsoleData console) {
        SearchResult result = console.findByKeyPart(KEY, 100);
        if (result.calls().size() != 3 || !result.gaps().isEmpty()) {
            throw new IllegalStateException(
                    "The search found " + result.calls().size() + " of 3 calls, with the gaps " + result.gaps());
        }
        return result;
    }
}
