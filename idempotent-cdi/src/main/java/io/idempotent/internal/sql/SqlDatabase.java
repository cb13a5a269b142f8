// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import javax.sql.DataSource;

import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.internal.sql.Dialect.Fault;
import io.idempotent.internal.sql.Session.SqlFunction;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;

/** The application's database, and in which transaction work is done there. Thread-safe. */
public final class SqlDatabase {
    private static final int TRIES = 5;
    private static final String NOT_ENLISTED =
            "idempotent.datasource gave a connection outside of the transaction, as Payara does during a commit."
                    + " Name a JDBC resource of the server there; or flush() before a guarded method returns an entity,"
                    + " and call no guarded method from a BEFORE_COMPLETION observer.";

    private static final String ABORTED =
            "A statement of this transaction has failed, so the database would answer the commit with a rollback. If its"
                    + " SQLException was caught, let it pass, or run that statement in a transaction of its own.";

    private final DataSource source;
    private final TransactionSynchronizationRegistry registry;
    private final ContainerTransactions transactions;
    private final Semaphore nested;
    private final Dialect dialect;
    private final Map<SqlStatement, String> statements;
    private final Map<SqlStatement, String> statementsOfCallers;
    private final Map<SqlStatement, String> boundedStatements = new EnumMap<>(SqlStatement.class);
    private final Options options;
    private final IntConsumer backoff;
    private final AtomicLong mostClaims = new AtomicLong();
    private final AtomicInteger isolation = new AtomicInteger();

    // These are set at the start, before any call.
    private volatile DataSource sourceOfCallers;
    private volatile boolean refusesAutoCommit;
    private volatile boolean tellsAborts;
    private volatile Optional<PayaraPool> payaraPool = Optional.empty();

    SqlDatabase(
            DataSource source,
            ContainerTransactions transactions,
            TransactionSynchronizationRegistry registry,
            Dialect dialect,
            Options options,
            IntConsumer backoff) {
        this.source = source;
        this.sourceOfCallers = source;
        this.transactions = transactions;
        this.registry = registry;
        this.nested = new Semaphore(options.maxNested());
        this.dialect = dialect;
        this.statements = dialect.statements();
        this.statementsOfCallers = dialect.statementsOfCallers();
        this.options = options;
        this.backoff = backoff;
        statements.forEach((step, text) ->
                dialect.bounded(step, text, options).ifPresent(bounded -> boundedStatements.put(step, bounded)));
    }

    /**
     * Bounds of the store, all of them positive.
     *
     * @param lockWait how long a statement of ours waits for a row that another transaction holds; MariaDB and MySQL cut it
     *     to whole seconds, at least one
     * @param statementTimeout when the driver gives a statement up
     * @param maxNested how many threads may ask for a second connection inside a transaction at once, at least one
     * @param nestedWait how long the others wait for their turn
     */
    public record Options(Duration lockWait, Duration statementTimeout, int maxNested, Duration nestedWait) {
        /** Not a setting: a caller that waits longer is better told that the call is in progress, and comes again. */
        private static final Duration LOCK_WAIT = Duration.ofSeconds(1);

        /** Not a setting: each statement finds one row by its key, and one that takes longer says that the database is away. */
        private static final Duration STATEMENT_TIMEOUT = Duration.ofSeconds(5);

        /** The bounds of an application that may nest so many reservations. */
        static Options nesting(int maxNested) {
            return new Options(LOCK_WAIT, STATEMENT_TIMEOUT, maxNested, LOCK_WAIT);
        }

        /**
         * The statement time-out in the driver's unit, but never before the wait for a lock has ended: a lock that is not to
         * be had says that another call is at work, a statement given up says nothing.
         */
        int statementSeconds() {
            long seconds = Math.max(statementTimeout.toSeconds(), lockWait.toSeconds() + 2);
            return Math.toIntExact(seconds);
        }

        /**
         * After how long without a word from us the database may give our own transaction up: a process that has been stopped,
         * or cut off, must not keep others out by its row locks. It is given as long as a statement.
         */
        Duration silence() {
            return Duration.ofSeconds(statementSeconds());
        }
    }

    /**
     * Asks the database what it is.
     *
     * @param source the datasource, which the transaction manager must control
     * @param transactions runs work in transactions of its own
     * @param registry tells about the transaction of the calling thread
     * @param options bounds
     * @return the database
     * @throws SQLException when it does not answer
     * @throws IllegalArgumentException when it is none that is supported
     */
    public static SqlDatabase open(
            DataSource source,
            ContainerTransactions transactions,
            TransactionSynchronizationRegistry registry,
            Options options)
            throws SQLException {
        String product = product(source);
        Dialect dialect = Dialect.of(product)
                .orElseThrow(() -> new IllegalArgumentException(
                        "The database " + product + " is not supported; use PostgreSQL, MariaDB, MySQL or H2"));
        return new SqlDatabase(source, transactions, registry, dialect, options, SqlDatabase::pause);
    }

    /** Keeps the losers of a deadlock apart: some milliseconds, more with each try, never the same for two callers. */
    static void pause(int tries) {
        LockSupport.parkNanos(
                ThreadLocalRandom.current().nextLong(Duration.ofMillis(10).toNanos() << tries));
    }

    private static String product(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection()) {
            return connection.getMetaData().getDatabaseProductName();
        }
    }

    /** In a transaction of its own, and again in another one when the database asks for it. */
    <T> T inNew(SqlFunction<Session, T> work) throws Exception {
        for (int tries = 1; ; tries++) {
            try {
                return apart(() -> onConnection(work));
            } catch (Exception failure) {
                if (tries == TRIES || fault(failure) != Fault.TRANSIENT) {
                    throw failure;
                }
                backoff.accept(tries);
            }
        }
    }

    /**
     * Runs work in a transaction of its own that takes its connections itself. Bounds how many threads hold one connection in
     * their own transaction while they ask for a second one: as many of them as the pool has connections would all wait for
     * ever, or for the pool's half minute.
     */
    <T> T apart(Callable<T> work) throws Exception {
        if (registry.getTransactionStatus() == Status.STATUS_NO_TRANSACTION) {
            return transactions.call(work);
        }
        awaitPermit();
        try {
            return transactions.suspending(() -> transactions.call(work));
        } finally {
            nested.release();
        }
    }

    private void awaitPermit() throws TimeoutException {
        try {
            if (nested.tryAcquire(options.nestedWait().toNanos(), TimeUnit.NANOSECONDS)) {
                return;
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        throw new TimeoutException(
                "Too many reservations are waiting for a second connection inside a transaction (max-nested)");
    }

    /** False also where another transaction, such as an operator's, holds the row for longer than we wait. */
    boolean unlessHeld(Callable<Boolean> step) throws Exception {
        try {
            return step.call();
        } catch (Exception failure) {
            if (fault(failure) == Fault.LOCKED) {
                return false;
            }
            throw failure;
        }
    }

    /**
     * In the calling thread's transaction, and nowhere else: a pool gives a thread that has lost its transaction, as to a
     * time-out, a connection that commits by itself, and what is to go with a rollback would stay. A connection that is
     * there while the transaction is still active takes part in it.
     */
    <T> T inCallers(SqlFunction<Session, T> work) throws SQLException {
        Optional<Connection> enlisted = payaraPool.flatMap(this::enlisted);
        if (enlisted.isPresent()) {
            return inCallers(enlisted.get(), work);
        }
        try (Connection connection = connectionOfCallers()) {
            return inCallers(connection, work);
        }
    }

    private Optional<Connection> enlisted(PayaraPool pool) {
        return Optional.ofNullable(registry.getTransactionKey()).flatMap(pool::connectionOf);
    }

    private <T> T inCallers(Connection connection, SqlFunction<Session, T> work) throws SQLException {
        try (Session session = new Session(connection, dialect, statementsOfCallers, Map.of(), options, false)) {
            if (registry.getTransactionStatus() != Status.STATUS_ACTIVE) {
                throw new IllegalStateException("This thread is in no transaction that can still commit");
            }
            if (refusesAutoCommit && session.isAutoCommit()) {
                throw logged(NOT_ENLISTED);
            }
            return work.apply(session);
        }
    }

    /** A mistake of the application. Its HTTP client is only told to repeat, which does not help. */
    private static IllegalStateException logged(String mistake) {
        System.getLogger("io.idempotent").log(System.Logger.Level.WARNING, mistake);
        return new IllegalStateException(mistake);
    }

    /** Work in transactions of callers takes its connections from another view of the same pool. */
    void joinBy(DataSource view) {
        sourceOfCallers = view;
    }

    /** From now on work in a caller's transaction uses the connection that the transaction has, if this server tells it. */
    void findPayaraPool() {
        try {
            payaraPool = apart(() -> inCallers(session -> PayaraPool.of(registry.getTransactionKey())
                    .filter(pool -> enlisted(pool).isPresent())));
        } catch (Exception other) {
            DatabaseRefusal.log(
                    System.Logger.Level.WARNING,
                    "The server does not tell the connection of a transaction. With JPA a guarded call may need a second one: make the"
                            + " pool larger than the number of threads that use it, or use XA.",
                    other);
        }
    }

    /** From now on {@link #refuseSilentRollback} works, if the database needs it and its driver tells what it must know. */
    void findAborts() {
        try {
            tellsAborts = !dialect.goesOnAfterErrors()
                    && !apart(() -> inCallers(session -> session.isAborted().getAsBoolean()));
        } catch (Exception other) {
            DatabaseRefusal.log(
                    System.Logger.Level.WARNING,
                    "The driver does not tell whether an error has aborted a transaction, whose commit then rolls back in silence. Call"
                            + " setRollbackOnly wherever the application catches an SQLException.",
                    other);
        }
    }

    /**
     * Fails the caller's transaction, now or before its commit, if an error has aborted it. PostgreSQL would roll back, its driver would
     * report success, and Redis would be told of an effect that is not there.
     */
    void refuseSilentRollback(Session session) throws SQLException {
        if (tellsAborts) {
            BooleanSupplier isAborted = session.isAborted();
            if (isAborted.getAsBoolean()) {
                // Not logged: the business may just have thrown that exception.
                throw new IllegalStateException(ABORTED);
            }
            new JtaTransaction(registry, registry.getTransactionKey()).beforeCommit(() -> {
                if (isAborted.getAsBoolean()) {
                    throw logged(ABORTED);
                }
            });
        }
    }

    /** For a pool whose enlisted connections report no auto-commit: one that reports it is outside of the transaction. */
    void refuseAutoCommit() {
        refusesAutoCommit = true;
    }

    /** A pool tells of connections, never of rows, so that its own words may be shown. */
    private Connection connectionOfCallers() {
        try {
            return sourceOfCallers.getConnection();
        } catch (SQLException refused) {
            List<SQLException> reasons = DatabaseRefusal.databaseErrors(refused);
            throw logged("The transaction gets no connection of idempotent.datasource ("
                    + reasons.get(reasons.size() - 1).getMessage()
                    + "). If it writes to another datasource, name that one in idempotent.datasource, or make both XA");
        }
    }

    /** The same for statements that must not wait for other transactions. */
    <T> T inCallersWithoutWaiting(SqlFunction<Session, T> work) throws SQLException {
        return inCallers(session -> {
            session.waitForNothing();
            return work.apply(session);
        });
    }

    /**
     * Whether another call is at work on a key whose row could not be inserted. InnoDB also locks the gap beside a row that
     * refused another one, until the transaction ends that was refused: neighbours of that key are free, but must wait.
     */
    boolean isAtWork(Session session, Digest digest) throws SQLException {
        try {
            return !session.has(SqlStatement.ROW_AT_WORK)
                    || session.first(SqlStatement.ROW_AT_WORK, row -> row.getLong(1), digest)
                            .isPresent();
        } catch (SQLException failure) {
            if (fault(failure) == Fault.LOCKED) {
                return true;
            }
            throw failure;
        }
    }

    /** As the pool gives its connections: asked once. */
    boolean isSerializable(Session session) throws SQLException {
        if (isolation.get() == 0) {
            isolation.set(session.isolation());
        }
        return isolation.get() == Connection.TRANSACTION_SERIALIZABLE;
    }

    /**
     * PostgreSQL keeps a lock for each claim in a table that all its sessions share, until the transaction ends: one that
     * filled it would stop the whole server.
     */
    void countClaim(Session session) throws SQLException {
        if (!session.has(SqlStatement.MOST_CLAIMS)) {
            return;
        }
        if (mostClaims.get() == 0) {
            mostClaims.set(session.first(SqlStatement.MOST_CLAIMS, row -> row.getLong(1))
                    .orElseThrow());
        }
        AtomicLong claims = registry.getResource(this) instanceof AtomicLong present ? present : new AtomicLong();
        registry.putResource(this, claims);
        if (claims.incrementAndGet() > mostClaims.get()) {
            throw new IllegalStateException("One transaction holds " + mostClaims
                    + " guarded calls, as many as the database's table of locks (max_locks_per_transaction) has room for;"
                    + " commit in pieces");
        }
    }

    /** Keeps the row of a claim with the transaction that has it. */
    void noteClaim(Owner owner, long row) {
        registry.putResource(owner, row);
    }

    /** What finds the row of a claim that the present transaction has. */
    Object claimed(Hold hold) {
        return dialect.locksGaps()
                ? Optional.ofNullable(registry.getResource(hold.owner())).orElse(0L)
                : hold.digest();
    }

    private <T> T onConnection(SqlFunction<Session, T> work) throws SQLException {
        try (Connection connection = source.getConnection();
                Session session = new Session(connection, dialect, statements, boundedStatements, options, true)) {
            return work.apply(session);
        }
    }

    /** Whether the database has a statement. */
    boolean has(SqlStatement step) {
        return !statements.getOrDefault(step, "").isEmpty();
    }

    Fault fault(Exception failure) {
        return dialect.fault(failure);
    }

    Dialect dialect() {
        return dialect;
    }

    DataSource source() {
        return source;
    }
}
