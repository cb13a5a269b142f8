// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.innodb;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.idempotent.internal.store.sql.Claim;
import io.idempotent.internal.store.sql.Insertion;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.Undo;
import io.idempotent.internal.store.sql.standard.OldestVersion;
import io.idempotent.internal.store.sql.standard.StandardDialect;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Owner;

/**
 * The dialect for MySQL 8 and later. MySQL's driver also reports a MariaDB server as MySQL, so both servers must
 * understand these statements.
 *
 * <p>MySQL has no timeout for idle transactions. The dialect uses the timeout for idle connections instead, because
 * closing a connection rolls its transaction back.
 */
public final class MySqlDialect extends InnoDbDialect {
    /** At SERIALIZABLE, this read takes shared locks, so it needs the lock timeout. */
    private static final Sql FIND_GROUP =
            Sql.of(Locks.SEVERAL, "SELECT owner, id, digest FROM {reservation} WHERE digest IN (:digests)");

    private final MySqlXaState xaState = new MySqlXaState();

    public MySqlDialect() {
        super("wait_timeout", "FOR UPDATE NOWAIT");
    }

    @Override
    protected OldestVersion oldestVersion() {
        return new OldestVersion("MySQL", 8, 0);
    }

    /** MySQL's driver does not report a replication URL. */
    @Override
    public Optional<String> serverBehindUrl(Connection connection) throws SQLException {
        return Optional.of(query(connection, "SELECT CONCAT_WS('/', @@hostname, @@port)"));
    }

    /**
     * Sets the session's lock timeout to one second. MySQL has no shorter lock timeout, and none for a single
     * statement. Every claim runs between this change and its end, so the same statements keep the caller's generated id.
     */
    @Override
    public Undo disableLockWaits(Connection connection) throws SQLException {
        return new SessionChange()
                .set(SessionChange.LOCK_TIMEOUT, 1)
                .keepGeneratedId()
                .applyTo(connection);
    }

    /**
     * Returns true if claiming the key would wait for another transaction. That is so if the key's row is locked,
     * unless a plain read finds a committed row that still blocks the key. In that case the claim gets its reply
     * without waiting, and the lock may just belong to another duplicate of a completed call.
     */
    @Override
    public boolean claimWouldWait(Session session, Digest digest) throws SQLException {
        try {
            session.first(lockRow, row -> true, Parameters.of("digest", digest));
            return false;
        } catch (SQLException failure) {
            if (fault(failure) != Fault.LOCKED) {
                throw failure;
            }
            return read(session, digest).filter(row -> !row.canBeTakenOver()).isEmpty();
        }
    }

    @Override
    public boolean isInXaBranch(Connection connection) {
        return xaState.isInBranch(connection);
    }

    @Override
    protected InnoDbClaim newClaim(Session session, Claim claim) {
        return new MySqlClaim(this, session, claim);
    }

    /**
     * Reads which keys exist, and inserts the others. With IGNORE, a duplicate would leave a lock that blocks all other
     * inserts, as {@link MySqlClaim} explains, while the statement may still wait a second for another key.
     */
    @Override
    List<Map.Entry<Owner, Insertion>> insertGroup(Session session, List<Parameters> rows) throws SQLException {
        List<Object> existing =
                session.find(FIND_GROUP, row -> new Digest(Bytes.of(row.getBytes("digest"))), digests(rows));
        List<Parameters> absent = rows.stream()
                .filter(row -> !existing.contains(row.get("digest")))
                .toList();
        if (absent.isEmpty()) {
            return List.of();
        }
        session.insertAll(SqlStatement.RESERVE, absent);
        return session.find(FIND_GROUP, StandardDialect::inserted, digests(absent));
    }

    private static Parameters digests(List<Parameters> rows) {
        return Parameters.of(
                "digests", rows.stream().map(row -> row.get("digest")).toList());
    }

    @Override
    InnoDbBatch newBatch(Session session) {
        return new MySqlBatch(this, session);
    }

    @Override
    protected List<Sql> ownStatements() {
        return Stream.of(super.ownStatements(), MySqlBatch.STATEMENTS, List.of(MySqlClaim.SET_DIGEST))
                .flatMap(List::stream)
                .toList();
    }
}
