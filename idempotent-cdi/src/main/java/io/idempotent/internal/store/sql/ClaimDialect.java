// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.internal.protocol.store.RetentionMargin;
import io.idempotent.internal.protocol.store.TransactionGuard.Written;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;

/** How a database reserves, claims, renews and completes the row of a key, which depends on how it locks. */
public interface ClaimDialect {

    /**
     * Reads the row of a key. Returns empty if the key has no row.
     *
     * <p>Most duplicates find a call that has ended, whose lease no longer matters. So the first query omits the join
     * with the lease table. Only a row that is in progress is read again, together with its lease.
     */
    default Optional<Row> read(Session session, Digest digest) throws SQLException {
        Parameters key = Parameters.of("digest", digest);
        Optional<Row> row = session.awaitedKeys()
                .observe(digest, session.first(SqlStatement.READ_WITHOUT_LEASE, Row::readWithoutLease, key));
        return row.isPresent() && row.get().state() == Row.State.IN_PROGRESS
                ? session.awaitedKeys().observe(digest, session.first(SqlStatement.READ, Row::read, key))
                : row;
    }

    /**
     * Returns the retention with which a new row is inserted. A dialect may add a {@link RetentionMargin}, so that a
     * short call need not update the row's expiry when it completes.
     */
    default Duration initialRetention(Reservation reservation) {
        return reservation.retention();
    }

    /**
     * Inserts a reservation with the parameters of {@link SqlStatement#RESERVE}, in one of the library's own
     * transactions. It inserts nothing if <code>:usable_until</code> has passed by the database's clock.
     */
    Insertion reserve(Session session, Parameters values) throws SQLException;

    /** Inserts the reservations of several calls with one statement. */
    interface GroupInsert {
        /**
         * Inserts some or all rows in the given order, and returns those that it has inserted. Each row has the
         * parameters of {@link ClaimDialect#reserve}, and <code>:async</code>, which is 1 if its commit need not wait for the
         * disk. The statement waits for locks as briefly as the database allows, because one key would delay all others.
         */
        List<Map.Entry<Owner, Insertion>> run(Session session, List<Parameters> rows) throws SQLException;
    }

    /** Returns the insert for a group of reservations, or empty if each call reserves alone on this database. */
    default Optional<GroupInsert> groupInsert() {
        return Optional.empty();
    }

    /**
     * Returns whether a key's row should be read before the insert is tried. With the read, a duplicate call takes one
     * round trip and no lock, but a first call takes one more round trip. The read has two more drawbacks. For a claim,
     * it can be the transaction's first read, after which the idempotent method does not see what other transactions
     * commit. At SERIALIZABLE, the read of a new key can make other transactions fail at their commit.
     */
    default boolean readsFirst(KeyHint hint, boolean isClaim, Callable<Boolean> isSerializable) throws Exception {
        return switch (hint) {
            case NEW -> false;
            case UNKNOWN -> !isClaim && !isSerializable.call();
            case REPEATED, RECURRING -> isClaim || !isSerializable.call();
            case COMPLETED -> true;
        };
    }

    /**
     * Returns a variant of {@link SqlStatement#RESERVE} whose commit does not wait for the disk. Returns empty if the
     * database does not let a single transaction choose that.
     */
    default Optional<Sql> asyncReserve() {
        return Optional.empty();
    }

    /**
     * Returns a variant of {@link SqlStatement#TAKE_OVER} that finds a row by its digest, provided that a commit has
     * released it, and returns its fencing token. Returns empty if such a search would lock a gap in the index.
     */
    default Optional<Sql> takeOverReleased() {
        return Optional.empty();
    }

    /**
     * Finds out, after a write of a key's row has run into a lock, whether a call with the same key holds that lock.
     * Returns false if the lock was taken for a key that is adjacent in the index, or has been released in the
     * meantime.
     *
     * @throws SQLException if the database fails, or if the whole table is locked
     */
    boolean isLockedByCall(Session session, Digest digest) throws SQLException;

    /**
     * Claims a key by inserting its row in the caller's transaction. If another transaction holds the key, a dialect
     * either does not wait at all or waits up to the lock timeout.
     */
    Acquisition claim(Session session, Claim claim) throws SQLException;

    /** Returns the statements that claim a key in place, or empty if claims do not block each other here. */
    default Optional<RowClaims> rowClaims() {
        return Optional.empty();
    }

    /**
     * Claims several different keys in the given order, and returns one reply per key. It stops after the first key
     * that is neither acquired nor the duplicate of a succeeded call, so there can be fewer replies than claims.
     */
    List<Acquisition> claimAll(Session session, List<Claim> claims) throws SQLException;

    /**
     * Writes the outcome of a call into its reserved row.
     *
     * @param completion the parameters of {@link SqlStatement#COMPLETE}
     * @return whether the row still belonged to this owner and was in progress
     */
    boolean complete(Session session, Parameters completion) throws SQLException;

    /**
     * Writes the outcome of a call into its claimed row, in the transaction that inserted the row.
     *
     * @param completion the parameters of {@link SqlStatement#COMPLETE_CLAIM}
     * @return whether the row belonged to this owner
     */
    boolean completeClaim(Session session, Hold hold, Parameters completion) throws SQLException;

    /**
     * Returns a {@link Completer} that writes the outcomes of a batch's items together, after the last item. Call this
     * method before the first item runs, because the completer must notice if the database rolls back in between.
     *
     * <p>Returns empty if the dialect cannot notice that. Each outcome is then written directly after its item, and
     * that write reveals a rollback.
     */
    default Optional<Completer> deferCompletions(Session session) throws SQLException {
        return Optional.empty();
    }

    /**
     * Sets a savepoint, and returns a function that releases it. That function returns false if the savepoint was
     * already gone, which shows that the database has ended the transaction in between. Returns empty if the dialect
     * has no cheap savepoints.
     */
    default Optional<Session.SqlFunction<Session, Boolean>> setSavepoint(Session session) throws SQLException {
        return Optional.empty();
    }

    /** Writes the outcomes of all items of a batch together, after the last item has run. */
    interface Completer {
        /** Stores the outcomes of the successful items. Returns false if the database may have rolled an item back. */
        boolean complete(Session session, Map<Hold, Completion> completions) throws SQLException;
    }

    /**
     * Renews leases in one of the library's own transactions, and returns the replies by the owner (the id) of each
     * attempt. An attempt without an entry in the result no longer holds its key.
     */
    Map<Owner, Renewal.Answer> renew(Session session, List<Renewal> renewals) throws SQLException;

    /** Splits the row ids of one purge batch into groups. Each group is deleted in a transaction of its own. */
    default List<List<Long>> purgeTransactions(List<Long> rows) {
        return List.of(rows);
    }

    /**
     * Returns true if claiming this key would have to wait for another transaction's lock. Returns false if it would
     * not, or if the database cannot report that without waiting.
     */
    default boolean claimWouldWait(Session session, Digest digest) throws SQLException {
        return false;
    }

    /**
     * Checks whether the current transaction still sees the outcome that it wrote for an attempt. A missing outcome is
     * a sign that the database has silently rolled back.
     */
    default Written findCompletion(Session session, Hold hold) throws SQLException {
        return read(session, hold.digest())
                .filter(row -> row.isCompletedBy(hold))
                .map(row -> Written.of(row.outcome()))
                .orElse(Written.ABSENT);
    }
}
