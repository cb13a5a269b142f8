// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.IOException;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Whole durable calls on the tables of a new installation, beside the inbox tables that users would write. */
final class InboxPart implements Part {
    private static final int RECORDS_FOR_SIZE = 3000;

    private final Map<String, Grid> ratiosByRival = new LinkedHashMap<>();
    private final Grid toPrevious = new Grid();
    private final Grid ofPrevious = new Grid();
    private final Grid sizes = new Grid();

    @Override
    public void run(Setting setting) throws Exception {
        List<String> rows = Selection.rows(InboxRows.NAMES);
        for (String product : Selection.databases()) {
            try (DatabaseUnderTest server = start(product);
                    LatencyProxy proxy = LatencyProxy.to(
                            URI.create("tcp://127.0.0.1:" + server.port()),
                            Selection.latency().orElse(Duration.ZERO).dividedBy(2))) {
                measure(setting, server, Selection.latency().isPresent() ? proxy.port() : server.port(), rows);
            }
        }
        ratiosByRival.forEach((rival, ratios) -> ratios.publish(
                setting.report(),
                Page.INTERNALS,
                "Compared with " + rival + ", with " + Selection.callers() + " callers"));
        String release = "release " + PreviousRelease.VERSION;
        toPrevious.publish(setting.report(), Page.INTERNALS, "Compared with " + release);
        ofPrevious.report(setting.report(), "The " + release + ", compared with a complete inbox");
        sizes.publish(setting.report(), "Bytes of a reserved call with a result");
    }

    static DatabaseUnderTest start(String product) throws IOException, SQLException {
        return switch (product) {
            case "mariadb" -> new MariaDbUnderTest();
            case "mysql" -> new MySqlUnderTest();
            default -> new PostgresUnderTest();
        };
    }

    private void measure(Setting setting, DatabaseUnderTest server, int port, List<String> rows) throws Exception {
        String database = server.createDatabase();
        if (rows.contains("reserved")) {
            try (DurableApplication application = new DurableApplication(server, port, database)) {
                measureSize(
                        server,
                        database,
                        application.bean(Ledger.class),
                        Way.first("reserved", application.bean(IdempotentLedger.class)::reservedWithResult));
            }
        }
        try (InboxApplications applications = new InboxApplications(server, port, database)) {
            List<InboxApplications.Row> found = new ArrayList<>();
            for (String row : rows) {
                found.addAll(applications.find(row));
            }
            if (found.isEmpty()) {
                return;
            }
            Way.warmUp(found.stream().flatMap(InboxApplications.Row::ways).toList());
            applications.analyze();
            for (InboxApplications.Row row : found) {
                compare(setting, server, row);
            }
        }
    }

    private void compare(Setting setting, DatabaseUnderTest server, InboxApplications.Row row) throws Exception {
        // More callers take other branches, for which the JIT compiler starts again.
        Meter.warmUp(meters(server, row, Load.of(Selection.callers(), Duration.ofMillis(400))));
        // The callers of a slice start together, which favours groups. So more callers get a longer slice.
        Load load = Load.of(Selection.callers(), Rounds.SLICE.multipliedBy(Math.max(1, Selection.callers() / 8)));
        List<Meter> meters = meters(server, row, load);
        List<Series> rates = Meter.rates(setting.length(), meters);
        String name = row.pair().library().name();
        ratiosByRival
                .computeIfAbsent(row.pair().rival().name(), any -> new Grid())
                .add(name, server.name(), rates.getFirst().over(rates.getLast()));
        if (row.previous().isPresent() && row.pair().isWithCompleteInbox()) {
            ofPrevious.add(name, server.name(), rates.get(1).over(rates.getLast()));
            toPrevious.add(name, server.name(), rates.getFirst().over(rates.get(1)));
        }
        setting.report().costs(server.name(), meters);
    }

    /** Returns the meters of the library, of the previous release if the row has it, and of the rival. */
    private static List<Meter> meters(DatabaseUnderTest server, InboxApplications.Row row, Load load) {
        List<Meter> meters = new ArrayList<>();
        meters.add(new Meter(server, row.pair().executions(), row.pair().library(), load));
        row.previous()
                .ifPresent(previous -> meters.add(new Meter(server, previous.executions(), previous.way(), load)));
        meters.add(new Meter(server, row.pair().executions(), row.pair().rival(), load));
        return meters;
    }

    /** While the table holds no other records, so that all its pages belong to these. */
    private void measureSize(DatabaseUnderTest server, String database, Ledger ledger, Way way) throws Exception {
        long log = server.logBytes(database);
        long records = Load.of(Selection.callers(), Duration.ofMinutes(1))
                .until(() -> ledger.runs() >= RECORDS_FOR_SIZE, way.work())
                .calls();
        sizes.add("log", server.name(), (server.logBytes(database) - log) / records);
        sizes.add("table and indexes", server.name(), server.storedBytes(database) / records);
    }
}
