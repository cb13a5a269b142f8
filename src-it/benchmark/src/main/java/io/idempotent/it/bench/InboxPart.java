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
import java.util.stream.Stream;

/** Whole durable calls on the tables of a new installation, beside the inbox tables that users would write. */
final class InboxPart implements Part {
    private static final int RECORDS_FOR_SIZE = 3000;

    private final Map<String, Grid> ratiosByRival = new LinkedHashMap<>();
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
            List<InboxRows.Pair> pairs = new ArrayList<>();
            for (String row : rows) {
                pairs.addAll(applications.pairs(row));
            }
            if (pairs.isEmpty()) {
                return;
            }
            Way.warmUp(pairs.stream()
                    .flatMap(pair -> Stream.of(pair.library(), pair.rival()))
                    .toList());
            server.analyze(database);
            for (InboxRows.Pair pair : pairs) {
                compare(setting, server, pair);
            }
        }
    }

    private void compare(Setting setting, DatabaseUnderTest server, InboxRows.Pair pair) throws Exception {
        // The callers of a slice start together, which favours groups. So more callers get a longer slice.
        Load load = Load.of(Selection.callers(), Rounds.SLICE.multipliedBy(Math.max(1, Selection.callers() / 8)));
        Meter library = new Meter(server, pair.executions(), pair.library(), load);
        Meter rival = new Meter(server, pair.executions(), pair.rival(), load);
        // More callers take other branches, for which the JIT compiler starts again.
        Load halfSecond = Load.of(Selection.callers(), Duration.ofMillis(500));
        Load.untilCompiled(() -> new Meter(server, pair.executions(), pair.library(), halfSecond).slice()
                + new Meter(server, pair.executions(), pair.rival(), halfSecond).slice());
        ratiosByRival
                .computeIfAbsent(pair.rival().name(), any -> new Grid())
                .add(
                        pair.library().name(),
                        server.name(),
                        Rounds.ratio(setting.length(), library::slice, rival::slice));
        setting.report().costs(server.name(), library, rival);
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
