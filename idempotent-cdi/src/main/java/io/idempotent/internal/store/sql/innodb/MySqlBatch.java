// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.innodb;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.idempotent.internal.store.sql.Claim;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.StatementDialect.Fault;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Owner;

import static io.idempotent.internal.store.sql.innodb.InnoDbDialect.OWN_ROWS;
import static io.idempotent.internal.store.sql.innodb.InnoDbDialect.TABLE;

/**
 * Inserts the keys of one chunk of a batch on MySQL. One insert writes all rows under temporary digests, and one update
 * then sets the real digests. As in {@link MySqlClaim}, this avoids a rejected insert, which would leave a lock that
 * blocks other calls.
 */
final class MySqlBatch extends InnoDbBatch {
    /**
     * Reads the first id that the last insert has generated, and the increment between ids, from which the ids of all
     * its rows follow. JDBC's generated keys are unreliable for that: MariaDB's driver returns only the first id, and
     * MySQL's driver caches the increment, which a cluster can change.
     */
    private static final Sql LAST_ID =
            Sql.of(Locks.NONE, "SELECT LAST_INSERT_ID(), @@SESSION.auto_increment_increment");

    /**
     * Gives the rows that were inserted under temporary digests their real digests. IGNORE skips a row whose real
     * digest exists already. Without IGNORE, one duplicate would undo the updates of the rows before it, and leave a
     * gap lock in place of each. If IGNORE hides another error, that error still appears later, when the skipped key is
     * claimed on its own.
     *
     * <p>{@code LAST_INSERT_ID(id)} makes the server remember the id of the row that it is updating. After a lock
     * timeout, that id shows which key is locked.
     */
    private static final Sql SET_DIGESTS = Sql.of(
            Locks.SEVERAL,
            "UPDATE IGNORE " + TABLE + " SET digest = UNHEX(ELT(FIELD(LAST_INSERT_ID(id), :ids), :digests))"
                    + OWN_ROWS);

    /**
     * Reads the digests of the inserted rows, to see which temporary digests were replaced by real ones. The update's
     * row count cannot show that, because it includes the skipped duplicates. The query uses FOR UPDATE, because a
     * plain read could establish the snapshot that the rest of the caller's transaction sees.
     */
    private static final Sql DIGESTS =
            Sql.of(Locks.SEVERAL, "SELECT digest, id FROM " + TABLE + OWN_ROWS + " FOR UPDATE");

    private static final Sql DELETE = Sql.of(Locks.SEVERAL, "DELETE {reservation} FROM " + TABLE + OWN_ROWS);

    static final List<Sql> STATEMENTS = List.of(INSERT, LAST_ID, SET_DIGESTS, DIGESTS, DELETE);

    MySqlBatch(InnoDbDialect dialect, Session session) {
        super(dialect, session);
    }

    private record TemporaryRow(long id, Digest digest, Owner owner) {}

    @Override
    Map<Digest, Status> insert(List<Claim> claims) throws SQLException {
        List<TemporaryRow> rows = insertTemporary(claims);
        Map<Digest, Status> statuses = setDigests(rows);
        List<TemporaryRow> rejected = rows.stream()
                .filter(row -> !(statuses.get(row.digest()) instanceof Status.Inserted))
                .toList();
        if (!rejected.isEmpty() && session.update(DELETE, find(rejected)) != rejected.size()) {
            throw new SQLException("The rows of one insert did not get consecutive ids");
        }
        return statuses;
    }

    private List<TemporaryRow> insertTemporary(List<Claim> claims) throws SQLException {
        long micros = readClock();
        session.insertAll(
                INSERT,
                claims.stream()
                        .map(claim ->
                                values(claim, micros).and("digest", MySqlClaim.temporaryDigest(digest(claim), micros)))
                        .toList());
        return session.first(LAST_ID, ids -> numberRows(claims, ids.getLong(1), ids.getLong(2)), Parameters.NONE)
                .orElseThrow();
    }

    private static List<TemporaryRow> numberRows(List<Claim> claims, long first, long increment) {
        List<TemporaryRow> rows = new ArrayList<>();
        for (Claim claim : claims) {
            rows.add(new TemporaryRow(
                    first + rows.size() * increment,
                    digest(claim),
                    claim.reservation().owner()));
        }
        return rows;
    }

    private Map<Digest, Status> setDigests(List<TemporaryRow> rows) throws SQLException {
        List<String> digests =
                rows.stream().map(row -> row.digest().value().hex()).toList();
        try {
            session.update(SET_DIGESTS, find(rows).and("digests", digests));
        } catch (SQLException failure) {
            if (dialect.fault(failure) != Fault.LOCKED) {
                throw failure;
            }
            long id = session.first(LAST_ID, row -> row.getLong(1), Parameters.NONE)
                    .orElseThrow();
            TemporaryRow locked =
                    rows.stream().filter(row -> row.id() == id).findAny().orElseThrow(() -> failure);
            return Map.of(locked.digest(), new Status.Locked());
        }
        Set<Digest> real = rows.stream().map(TemporaryRow::digest).collect(Collectors.toSet());
        return session.find(DIGESTS, InnoDbBatch::inserted, find(rows)).stream()
                .filter(row -> real.contains(row.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Parameters find(List<TemporaryRow> rows) {
        return Parameters.of("ids", rows.stream().map(TemporaryRow::id).toList())
                .and("owners", rows.stream().map(TemporaryRow::owner).toList());
    }
}
