// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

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

    private final DatabaseUnderTest server;
    private final int port;
    private final String database;
    private final Map<Kind, InboxRows> started = new EnumMap<>(Kind.class);

    InboxApplications(DatabaseUnderTest server, int port, String database) {
        this.server = server;
        this.port = port;
        this.database = database;
    }

    /** Returns no pairs for an XA row on PostgreSQL, where the library sends the same statements on every pool, nor for DBOS elsewhere. */
    List<InboxRows.Pair> pairs(String row) throws Exception {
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
        return kind == Kind.GROUPED
                ? rows(kind).groupedBeside(rows(Kind.USUAL))
                : rows(kind).pairs(row);
    }

    private InboxRows rows(Kind kind) throws SQLException {
        InboxRows rows = started.get(kind);
        if (rows == null) {
            rows = new InboxRows(start(kind));
            started.put(kind, rows);
        }
        return rows;
    }

    private DurableApplication start(Kind kind) throws SQLException {
        AgroalDataSource pool = kind == Kind.XA && server instanceof InnoDbUnderTest innoDb
                ? innoDb.xaPool(port, database)
                : server.pool(port, database);
        return new DurableApplication(
                server.inboxSql(),
                pool,
                switch (kind) {
                    case OTHER_SETTINGS -> OTHER_SETTINGS;
                    case GROUPED -> Map.of("idempotent.sql.group-reservations", "true");
                    case XA -> Map.of("idempotent.suppress-checks", "*:760");
                    default -> Map.of();
                },
                kind == Kind.ORDERS ? Workload.ORDER : Workload.ONE_INSERT);
    }

    @Override
    public void close() {
        started.values().forEach(InboxRows::close);
    }
}
