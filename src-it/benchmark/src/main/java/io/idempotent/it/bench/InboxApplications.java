// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import io.agroal.api.AgroalDataSource;

/** The applications that the rows of {@link InboxPart} need on one database. Each starts when a row first needs it. */
final class InboxApplications implements AutoCloseable {
    private static final Map<String, String> OTHER_SETTINGS = Map.of(
            "idempotent.sql.auto-commit-reservation", "true", "idempotent.sql.deferred-batch-completion", "false");

    private enum Kind {
        USUAL,
        OTHER_SETTINGS,
        GROUPED,
        XA,
        ORDERS
    }

    /** A pair, and the library's side of it in the previous release. */
    record Row(InboxRows.Pair pair, Optional<Previous> previous) {
        Stream<Way> ways() {
            return Stream.concat(Stream.of(pair.library(), pair.rival()), previous.map(Previous::way).stream());
        }
    }

    record Previous(Way way, LongSupplier executions) {}

    private final DatabaseUnderTest server;
    private final int port;
    private final String database;
    private final String databaseOfPrevious;
    private final Map<Kind, InboxRows> started = new EnumMap<>(Kind.class);
    private final Map<Kind, Calls> startedInPrevious = new EnumMap<>(Kind.class);

    /** Each release has a database of its own, in which it creates its tables. */
    InboxApplications(DatabaseUnderTest server, int port, String database) throws SQLException {
        this.server = server;
        this.port = port;
        this.database = database;
        this.databaseOfPrevious = server.createDatabase();
    }

    /** Returns nothing for an XA row on PostgreSQL, where the library sends the same statements on every pool, nor for DBOS elsewhere. */
    List<Row> find(String row) throws Exception {
        Kind kind = switch (row) {
            case "auto-commit", "itemwise" -> Kind.OTHER_SETTINGS;
            case "xa-joined", "xa-batch" -> Kind.XA;
            case "grouped" -> Kind.GROUPED;
            case "order" -> Kind.ORDERS;
            default -> Kind.USUAL;
        };
        if (server instanceof InnoDbUnderTest ? row.equals("dbos") : kind == Kind.XA) {
            return List.of();
        }
        List<InboxRows.Pair> pairs = kind == Kind.GROUPED
                ? rows(kind).groupedBeside(rows(Kind.USUAL))
                : rows(kind).pairs(row);
        List<Row> rows = new ArrayList<>();
        for (InboxRows.Pair pair : pairs) {
            // Both releases make the same calls, so that their tables grow alike.
            boolean isInBoth = kind != Kind.GROUPED && !row.equals("dbos") && pair.isOfLibrary();
            rows.add(new Row(
                    pair, isInBoth ? Optional.of(findPrevious(kind, row, rows.size(), pair)) : Optional.empty()));
        }
        return rows;
    }

    void analyze() throws SQLException {
        server.analyze(database);
        if (!startedInPrevious.isEmpty()) {
            server.analyze(databaseOfPrevious);
        }
    }

    private InboxRows rows(Kind kind) throws SQLException {
        InboxRows rows = started.get(kind);
        if (rows == null) {
            rows = new InboxRows(
                    new DurableApplication(server.inboxSql(), pool(kind, database), options(kind), workload(kind)));
            started.put(kind, rows);
        }
        return rows;
    }

    private Previous findPrevious(Kind kind, String row, int index, InboxRows.Pair pair) throws Exception {
        Calls calls = startedInPrevious.get(kind);
        if (calls == null) {
            calls = PreviousRelease.start(
                    server.inboxSql(), pool(kind, databaseOfPrevious), options(kind), workload(kind));
            startedInPrevious.put(kind, calls);
        }
        return new Previous(pair.library().inPreviousRelease(calls.ofInbox(row).get(index)), calls::executions);
    }

    private AgroalDataSource pool(Kind kind, String name) throws SQLException {
        return kind == Kind.XA && server instanceof InnoDbUnderTest innoDb
                ? innoDb.xaPool(port, name)
                : server.pool(port, name);
    }

    private static Map<String, String> options(Kind kind) {
        return switch (kind) {
            case OTHER_SETTINGS -> OTHER_SETTINGS;
            case GROUPED -> Map.of("idempotent.sql.group-reservations", "true");
            case XA -> Map.of("idempotent.suppress-checks", "*:760");
            case USUAL, ORDERS -> Map.of();
        };
    }

    private static Workload workload(Kind kind) {
        return kind == Kind.ORDERS ? Workload.ORDER : Workload.ONE_INSERT;
    }

    @Override
    public void close() {
        started.values().forEach(InboxRows::close);
        startedInPrevious.values().forEach(Calls::close);
    }
}
