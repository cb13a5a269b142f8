// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.innodb;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

import io.idempotent.internal.protocol.store.Replies;
import io.idempotent.internal.protocol.store.Sighting.OldRow;
import io.idempotent.internal.store.sql.Claim;
import io.idempotent.internal.store.sql.ClaimedRow;
import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.Row.FencingToken;
import io.idempotent.internal.store.sql.RowClaims;
import io.idempotent.internal.store.sql.Session;
import io.idempotent.internal.store.sql.Undo;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.Sql.Locks;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;
import org.jspecify.annotations.Nullable;

/** Has the statements with which MariaDB and MySQL claim a key in place. Thread-safe. */
final class InnoDbRowClaims implements RowClaims {
    /**
     * Keeps the row's attempt number, so that fencing tokens still grow if the row is reinstated. It is stored negated in
     * {@code ask_at}, which every release reads only for a call in doubt, and clears when it takes the row over.
     */
    private static final String RETIRED = "ask_at = -attempt, attempt = " + FencingToken.MAX_ATTEMPT;

    private static final String AS_READ = " WHERE id = :id AND owner = :owner AND attempt = :attempt";

    static final Sql SET_DIGEST_AND_RETIRE = Sql.of(
            Locks.SEVERAL,
            "UPDATE {reservation} SET digest = :digest, " + RETIRED + " WHERE id = :id AND owner = :owner");

    private static final Sql RETIRE = Sql.of(Locks.SEVERAL, "UPDATE {reservation} SET " + RETIRED + AS_READ);

    private static final Sql REINSTATE = Sql.of(
            Locks.SEVERAL, "UPDATE {reservation} SET attempt = -ask_at, ask_at = NULL" + AS_READ + " AND ask_at < 0");

    /** Also misses a row on whose index entry a rejected insert has left a shared lock, for which a deletion waits. */
    private static final Sql LOCK_WITH_INDEX_ENTRY =
            Sql.of(Locks.NONE, "SELECT state FROM {reservation} WHERE digest = :digest FOR UPDATE SKIP LOCKED");

    static final List<Sql> STATEMENTS = List.of(SET_DIGEST_AND_RETIRE, RETIRE, REINSTATE, LOCK_WITH_INDEX_ENTRY);

    /** With this setting of newer MariaDB versions, locking a row that is newer than the snapshot rolls back. */
    private static final String SNAPSHOT_ISOLATION = "innodb_snapshot_isolation";

    private final InnoDbDialect dialect;
    private final AtomicReference<@Nullable Boolean> hasSnapshotIsolation = new AtomicReference<>();

    InnoDbRowClaims(InnoDbDialect dialect) {
        this.dialect = dialect;
    }

    /**
     * Inserts the row as {@link MySqlClaim} does, also on MariaDB. A rejected insert would otherwise lock the gap beside
     * the key, and so block other keys for the whole wait.
     */
    @Override
    @SuppressWarnings("try") // the resource is only there to be closed
    public Optional<Acquisition> insertRetired(Session session, Claim claim) throws SQLException {
        try (Undo lockWaits = dialect.disableLockWaits(session.connection())) {
            long sentAt = System.nanoTime();
            long id = new MySqlClaim(dialect, session, claim).insertUnderTemporaryDigest(SET_DIGEST_AND_RETIRE);
            ClaimedRow.remember(session, claim, new FencingToken(id, FencingToken.MAX_ATTEMPT), sentAt);
            return Optional.of(new Acquisition.Acquired(claim.reservation().hold(), false));
        } catch (SQLException failure) {
            return switch (dialect.fault(failure)) {
                case DUPLICATE -> Optional.empty();
                case LOCKED -> Optional.of(Replies.IN_PROGRESS);
                case TRANSIENT, ROLLED_BACK, OTHER -> throw failure;
            };
        }
    }

    @Override
    public Optional<Acquisition> takeOver(Session session, Claim claim, OldRow row) throws SQLException {
        return new InnoDbTakeover(dialect, session, claim, /* mayWait= */ true).run(row);
    }

    @Override
    public boolean retire(Session session, Row row) throws SQLException {
        return updateUnlessLocked(session, RETIRE, row);
    }

    @Override
    public boolean reinstate(Session session, Row row) throws SQLException {
        return updateUnlessLocked(session, REINSTATE, row);
    }

    private static boolean updateUnlessLocked(Session session, Sql update, Row row) throws SQLException {
        return session.first(SqlStatement.LOCK_AS_READ, found -> true, row.asRead())
                        .isPresent()
                && session.update(update, row.asRead()) == 1;
    }

    @Override
    public Undo allowNewerRows(Session session) throws SQLException {
        return rejectsNewerRows(session)
                ? new SessionChange().set(SNAPSHOT_ISOLATION, 0).applyTo(session.connection())
                : Undo.NOTHING;
    }

    /** Returns whether the setting exists and is on. It is read once, because the pool's connections are alike. */
    @Override
    public boolean rejectsNewerRows(Session session) throws SQLException {
        Boolean known = hasSnapshotIsolation.get();
        if (known != null) {
            return known;
        }
        try (Statement statement = session.connection().createStatement();
                ResultSet found = statement.executeQuery("SHOW VARIABLES LIKE '" + SNAPSHOT_ISOLATION + "'")) {
            boolean isOn = found.next() && "ON".equals(found.getString(2));
            hasSnapshotIsolation.set(isOn);
            return isOn;
        }
    }

    @Override
    public boolean lockForDeletion(Session session, Digest digest) throws SQLException {
        return session.first(LOCK_WITH_INDEX_ENTRY, found -> true, Parameters.of("digest", digest))
                .isPresent();
    }
}
