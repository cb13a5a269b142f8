// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

import io.idempotent.internal.protocol.store.MisconfiguredStoreException;
import io.idempotent.internal.protocol.store.TransactionGuard;
import io.idempotent.internal.store.sql.DatabaseFeatures.Feature;
import io.idempotent.internal.store.sql.Session.SqlFunction;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Transition;

/**
 * Detects that the database has committed or rolled back a transaction without the transaction manager. It asks the
 * driver, or inspects the rows that the transaction wrote.
 */
record SqlTransactionGuard(SqlDatabase database) implements TransactionGuard {
    /**
     * The time that other threads get to roll back their aborted transactions, before {@link #hasNoAbortedTransaction}
     * returns false.
     */
    private static final Duration ROLLBACK_WAIT = Duration.ofSeconds(1);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    @Override
    public boolean mayRestart() {
        return !database.has(Feature.REPORTED_ABORTS);
    }

    @Override
    public boolean expectsXaBranches() {
        return database.has(Feature.XA_BRANCHES);
    }

    @Override
    public boolean isInXaBranch(Hold hold) {
        return XaClaims.rowOf(database, hold).isPresent();
    }

    @Override
    public boolean isInXaBranch() {
        return expectsXaBranches()
                && ask(
                                database::inCallersTransaction,
                                session -> database.dialect().isInXaBranch(session.connection()))
                        .orElse(false);
    }

    @Override
    public void preventSilentRollback() {
        ask(database::inCallersTransaction, Session::watchForAbort)
                .flatMap(watch -> watch)
                .ifPresent(AbortWatch::preventSilentRollback);
    }

    @Override
    public boolean requireNotAborted() {
        Optional<AbortWatch> watch =
                ask(database::checkAtCommit, Session::watchForAbort).flatMap(found -> found);
        watch.ifPresent(AbortWatch::requireNotAborted);
        // Trust the check above only if the connection is not in auto-commit mode. During a commit, a pool may hand out
        // an auto-commit connection that is outside the transaction, and so cannot show whether that is aborted.
        return watch.isPresent() && !askAtCommit(Session::isAutoCommit).orElse(true);
    }

    @Override
    public boolean hasFixedRoute() {
        return database.hasFixedRoute();
    }

    /**
     * Finds out from another connection whether the caller's transaction is intact, which means that no SQL error has
     * aborted it. The database lists the aborted transactions of the database user, but does not show which one is the
     * caller's. So this method returns true if there are none, or if all of them end within a short wait. The caller's
     * transaction stays open during this check, so a transaction that ends meanwhile is somebody else's.
     */
    @Override
    public boolean hasNoAbortedTransaction() {
        try {
            Set<String> aborted = new HashSet<>(readAbortedTransactions());
            long begin = System.nanoTime();
            while (!aborted.isEmpty() && System.nanoTime() - begin < ROLLBACK_WAIT.toNanos()) {
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
                aborted.retainAll(readAbortedTransactions());
            }
            return aborted.isEmpty();
        } catch (Exception failure) {
            log(failure);
            return false;
        }
    }

    private List<String> readAbortedTransactions() throws Exception {
        return database.read(database.dialect()::abortedTransactions);
    }

    @Override
    public Written find(Hold hold) {
        return askAtCommit(session -> database.dialect().findCompletion(session, hold))
                .orElse(Written.UNREACHABLE);
    }

    @Override
    public boolean commitsBeforeDdl() {
        return ask(database::inCallersTransaction, SqlTransactionGuard::commitsBeforeDdl)
                .orElse(true);
    }

    private static boolean commitsBeforeDdl(Session session) throws SQLException {
        return session.connection().getMetaData().dataDefinitionCausesTransactionCommit();
    }

    @Override
    public boolean hasProvisional(List<Hold> completed) {
        return ask(
                        database::inCallersTransaction,
                        session ->
                                commitsBeforeDdl(session) && database.dialect().hasProvisional(session, completed))
                .orElseThrow(() -> new IllegalStateException("The pool gave no connection of the transaction"));
    }

    @Override
    public boolean isUncommitted(Hold hold) {
        try {
            return database.read(session -> readCompletedRow(session, hold)).isEmpty();
        } catch (Exception failure) {
            log(failure);
            return false;
        }
    }

    @Override
    public boolean isCommitted(Digest digest) {
        try {
            return database.read(session -> database.dialect().read(session, digest))
                    .filter(row -> row.state().committed())
                    .isPresent();
        } catch (Exception failure) {
            log(failure);
            return false;
        }
    }

    @Override
    public Optional<String> transactionId() {
        return database.has(Feature.TRANSACTION_IDS)
                ? askAtCommit(database.dialect()::transactionId).flatMap(id -> id)
                : Optional.empty();
    }

    @Override
    public boolean isStillIn(String transactionId) {
        return askAtCommit(this::writeAndReadId).flatMap(id -> id).equals(Optional.of(transactionId));
    }

    /**
     * Returns the id of the current transaction. Some databases show the id only after the transaction has written
     * something, so this method first inserts a dummy row and deletes it again.
     */
    private Optional<String> writeAndReadId(Session session) throws SQLException {
        Parameters marker = MarkerRow.of(Owner.fresh());
        session.update(SqlStatement.INSERT_MARKER, marker);
        session.update(SqlStatement.DELETE_MARKER, marker);
        return database.dialect().transactionId(session);
    }

    <T> Optional<T> askAtCommit(SqlFunction<Session, T> question) {
        try {
            return ask(database::checkAtCommit, question);
        } catch (MisconfiguredStoreException notEnlisted) {
            return Optional.empty();
        }
    }

    /**
     * Runs a check on a connection of the caller's transaction, and returns its result.
     *
     * <p>Returns empty if the pool gives no such connection. Every other failure is thrown, because it may be the only
     * report that the database has aborted the transaction. Galera reports that only once, to the next statement, so
     * the commit would not fail. Without a connection no statement was sent, and the commit still gets any such report.
     */
    private <T> Optional<T> ask(
            SqlFunction<SqlFunction<Session, Boolean>, Boolean> inTransaction, SqlFunction<Session, T> question) {
        AtomicBoolean isAsked = new AtomicBoolean();
        List<T> answers = new ArrayList<>();
        try {
            inTransaction.apply(session -> {
                isAsked.set(true);
                return answers.add(question.apply(session));
            });
        } catch (MisconfiguredStoreException secondDatasource) {
            throw secondDatasource;
        } catch (SQLException | RuntimeException failure) {
            if (isAsked.get() || failure instanceof SQLException) {
                throw new IllegalStateException(
                        "The database failed a check of the transaction", database.reported(failure));
            }
            log(failure);
        }
        return answers.stream().findFirst();
    }

    @Override
    public Transition releaseProvisional(List<Cleanup> claims) {
        try {
            List<Cleanup> provisional = findProvisional(claims);
            provisional.stream()
                    .filter(it -> !it.released().isEmpty())
                    .limit(1)
                    .forEach(it -> it.warning().run());
            provisional.stream()
                    .filter(it -> it.released().isEmpty())
                    .limit(1)
                    .forEach(it -> it.warning().run());
            for (Hold hold : provisional.stream()
                    .flatMap(it -> it.released().stream())
                    .distinct()
                    .toList()) {
                release(hold);
            }
            return Transition.APPLIED;
        } catch (Exception failure) {
            log(failure);
            return Transition.unavailable(RedactedSqlError.redact(failure));
        }
    }

    private List<Cleanup> findProvisional(List<Cleanup> claims) throws Exception {
        List<Cleanup> provisional = new ArrayList<>();
        for (Cleanup cleanup : claims) {
            Optional<Row> row = database.read(session -> readCompletedRow(session, cleanup.claim()));
            if (row.isEmpty()) {
                // Another connection does not see this claim's row, so the claim was never committed. The remaining
                // claims were made later in the same transaction, so they cannot have been committed either.
                break;
            }
            if (Written.of(row.get().outcome()) == Written.PROVISIONAL) {
                provisional.add(cleanup);
            }
        }
        return provisional;
    }

    @Override
    public Transition mark(Owner marker) {
        return changeRow(session -> session.update(SqlStatement.INSERT_MARKER, MarkerRow.of(marker)));
    }

    @Override
    public Transition unmark(Owner marker) {
        return changeRow(session -> session.update(SqlStatement.DELETE_MARKER, MarkerRow.of(marker)));
    }

    @Override
    public boolean mayLoseCommits() {
        return database.has(Feature.LOST_COMMITS);
    }

    @Override
    public Transition confirmRecord(Hold hold) {
        LostCommits commits = new LostCommits(database);
        return commits.confirm(
                () -> commits.finds(session -> readCompletedRow(session, hold).isPresent()));
    }

    @Override
    public Transition confirmMarker(Owner marker) {
        LostCommits commits = new LostCommits(database);
        return commits.confirm(() -> commits.removes(marker));
    }

    private Transition changeRow(SqlFunction<Session, Integer> change) {
        try {
            return database.inCallersTransaction(
                    session -> change.apply(session) == 1 ? Transition.APPLIED : Transition.NOT_OWNER);
        } catch (SQLException | RuntimeException failure) {
            return Transition.unavailable(database.reported(failure));
        }
    }

    private Optional<Row> readCompletedRow(Session session, Hold hold) throws SQLException {
        return database.dialect().read(session, hold.digest()).filter(row -> row.isCompletedBy(hold));
    }

    private void release(Hold hold) throws Exception {
        Optional<Row> row = database.read(session -> readCompletedRow(session, hold));
        if (row.isPresent()) {
            database.inNewTransaction(session ->
                    session.update(SqlStatement.REVOKE, row.get().asRead().and("digest", hold.digest())));
        }
    }

    private static void log(Exception failure) {
        RedactedSqlError.log(System.Logger.Level.DEBUG, "The end of a transaction could not be checked", failure);
    }
}
