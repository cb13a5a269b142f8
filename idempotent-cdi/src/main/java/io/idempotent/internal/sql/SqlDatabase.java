// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.sql.DataSource;

import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.internal.platform.PayaraPool;
import io.idempotent.internal.settings.DeprecatedSettings;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.Settings;
import io.idempotent.internal.settings.Warnings;
import io.idempotent.internal.sql.Dialect.Fault;
import io.idempotent.internal.sql.Session.SqlFunction;
import io.idempotent.internal.tx.CallingComponent;
import io.idempotent.internal.tx.ContainerTransactions;
import io.idempotent.internal.tx.OwnTransactions;

/** The application's database, and in which transaction work is done there. Thread-safe. */
public final class SqlDatabase {
    private static final int TRIES = 5;
    private static final String CONNECTION_EXCEPTION = "08";
    private static final String NOT_ENLISTED =
            "idempotent.datasource gave a connection outside of the transaction, as some pools do during a commit."
                    + " Call flush() before an idempotent method returns an entity, and call no idempotent method from"
                    + " a BEFORE_COMPLETION observer.";

    private final DataSource source;
    private final TransactionSynchronizationRegistry registry;
    private final OwnTransactions transactions;
    private final Semaphore nested;
    private final Dialect dialect;
    private final Options options;
    private final IntConsumer backoff;
    private final NetworkTimeout networkTimeout;
    private final FailureLog failures = new FailureLog(System::nanoTime);
    private final AtomicInteger isolation = new AtomicInteger();

    // These are set at the start, before any call.
    private volatile Statements statements;
    private volatile Route route = Route.DIRECT;
    private volatile Set<String> methods = Set.of();
    private volatile boolean rejectsAutoCommit;
    private volatile boolean detectsAborts;
    private volatile boolean mayReadTransactionIds;
    private volatile TextEncoding encoding = TextEncoding.UNICODE;
    private volatile TextEncoding encodingOfTables = TextEncoding.UNICODE;
    private volatile Optional<PayaraPool> payaraPool = Optional.empty();

    public SqlDatabase(
            DataSource source,
            ContainerTransactions transactions,
            TransactionSynchronizationRegistry registry,
            Dialect dialect,
            Options options,
            IntConsumer backoff) {
        this.source = source;
        this.transactions = new OwnTransactions(transactions);
        this.registry = registry;
        this.nested = new Semaphore(options.maxNested());
        this.dialect = dialect;
        this.statements = new Statements(dialect, options, EnumSet.allOf(Migration.class));
        this.options = options;
        this.backoff = backoff;
        this.networkTimeout = new NetworkTimeout(options.networkTimeout());
    }

    /**
     * Timeouts and limits of the store, all of them positive.
     *
     * @param lockWait how long a statement of ours waits for a row that another transaction holds; some databases cut it
     *     to whole seconds, at least one
     * @param statementTimeout when a statement is cancelled
     * @param maxNested how many threads may ask for a second connection inside a transaction at once, at least one
     * @param nestedWait how long the others wait for a permit
     * @param reservesInAutoCommit whether the application prefers an auto-commit reservation to {@code REQUIRES_NEW}
     * @param defersBatchCompletion whether the items of a batch are completed together if the dialect can do that
     */
    public record Options(
            Duration lockWait,
            Duration statementTimeout,
            int maxNested,
            Duration nestedWait,
            boolean reservesInAutoCommit,
            boolean defersBatchCompletion) {
        /** A caller that waits longer had better get "in progress" and retry. */
        private static final Duration LOCK_WAIT = Duration.ofSeconds(1);

        /** Each statement finds one row by its key, and one that takes longer means that the database is unavailable. */
        private static final Duration STATEMENT_TIMEOUT = Duration.ofSeconds(5);

        /** Creates options that reserve in {@code REQUIRES_NEW}. */
        public Options(Duration lockWait, Duration statementTimeout, int maxNested, Duration nestedWait) {
            this(lockWait, statementTimeout, maxNested, nestedWait, false, false);
        }

        /** The options that the application has configured. */
        public static Options of(Settings settings) {
            DeprecatedSettings bounds = settings.deprecated();
            return new Options(
                    bounds.lockWait().orElse(LOCK_WAIT),
                    bounds.statementTimeout().orElse(STATEMENT_TIMEOUT),
                    settings.maxNested(),
                    bounds.nestedWait().orElse(LOCK_WAIT),
                    settings.reservesInAutoCommit(),
                    settings.defersBatchCompletion());
        }

        /** The options of an application that may nest so many reservations. */
        public static Options nesting(int maxNested) {
            return new Options(LOCK_WAIT, STATEMENT_TIMEOUT, maxNested, LOCK_WAIT);
        }

        /**
         * The statement timeout in the driver's unit, but never before the wait for a lock has ended: a lock timeout
         * shows that another call is running, and a statement timeout does not.
         */
        public int statementSeconds() {
            long seconds = Math.max(statementTimeout.toSeconds(), lockWait.toSeconds() + 2);
            return Math.toIntExact(seconds);
        }

        /**
         * How long a transaction of the library may be idle before the database rolls it back, so that a frozen or disconnected node
         * does not keep its row locks.
         */
        public Duration idleTransactionTimeout() {
            return Duration.ofSeconds(statementSeconds());
        }

        /** Later than the statement timeout, which keeps the connection usable if the server is reachable. */
        Duration networkTimeout() {
            return Duration.ofSeconds(statementSeconds() + 2L);
        }
    }

    /**
     * Selects the dialect by the product name.
     *
     * @param source the datasource, which the transaction manager must control
     * @param transactions runs work in transactions of its own
     * @param registry knows the transaction of the calling thread
     * @param options timeouts and limits
     * @param dialects returns the dialect for a JDBC product name
     * @return the database
     * @throws SQLException when it does not respond
     * @throws IllegalArgumentException when it is none that is supported
     */
    public static SqlDatabase open(
            DataSource source,
            ContainerTransactions transactions,
            TransactionSynchronizationRegistry registry,
            Options options,
            Function<String, Dialect> dialects)
            throws SQLException {
        Dialect dialect = dialects.apply(product(source));
        return new SqlDatabase(source, transactions, registry, dialect, options, SqlDatabase::pause);
    }

    /** Exponential backoff with jitter, in the range of milliseconds. */
    public static void pause(int tries) {
        LockSupport.parkNanos(
                ThreadLocalRandom.current().nextLong(Duration.ofMillis(10).toNanos() << tries));
    }

    private static String product(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection()) {
            return connection.getMetaData().getDatabaseProductName();
        }
    }

    /** In a transaction of its own, and again in another one when the database asks for it. */
    public <T> T inNewTransaction(SqlFunction<Session, T> work) throws Exception {
        return retrying(() -> apart(() -> onConnection(work)));
    }

    /** Commits the one statement of a reservation. */
    <T> T reserving(SqlFunction<Session, T> statement) throws Exception {
        return options.reservesInAutoCommit() ? dialect.writeApart(this, statement) : inNewTransaction(statement);
    }

    /** Plain reads that see what is committed now, whatever the caller's transaction has written or can see. */
    public <T> T read(SqlFunction<Session, T> reads) throws Exception {
        return inAutoCommit(reads);
    }

    /**
     * Statements outside any transaction: each is one round trip, and commits by itself. If the pool hands out connections without
     * auto-commit, they would begin a transaction that nobody ends, so they get one from the container.
     *
     * <p>They are also repeated in a transaction if their connection is broken: some pools discard it only if it fails in one.
     */
    public <T> T inAutoCommit(SqlFunction<Session, T> work) throws Exception {
        List<T> result = new ArrayList<>();
        long begin = System.nanoTime();
        try {
            // Also without a transaction to suspend: some servers otherwise hold the connection until the request ends.
            retrying(() -> withPermit(() -> transactions.suspending(
                    () -> onConnection(session -> session.isAutoCommit() && result.add(work.apply(session))))));
        } catch (SQLException failure) {
            boolean hasWaited = System.nanoTime() - begin > TimeUnit.SECONDS.toNanos(1);
            if (hasWaited || !String.valueOf(failure.getSQLState()).startsWith(CONNECTION_EXCEPTION)) {
                throw failure;
            }
        }
        return result.isEmpty() ? inNewTransaction(work) : result.get(result.size() - 1);
    }

    private <T> T retrying(Callable<T> work) throws Exception {
        return retrying(failure -> fault(failure) == Fault.TRANSIENT || fallsBack(failure), work);
    }

    /** Runs work a few times, with a pause in between, for as long as it fails with a retryable error. */
    public <T> T retrying(Predicate<Exception> isRetryable, Callable<T> work) throws Exception {
        for (int tries = 1; ; tries++) {
            try {
                return work.call();
            } catch (Exception failure) {
                if (tries == TRIES || !isRetryable.test(failure)) {
                    throw failure;
                }
                backoff.accept(tries);
            }
        }
    }

    /** Runs work in a transaction of its own that takes its connections itself. */
    public <T> T apart(Callable<T> work) throws Exception {
        return isInTransaction()
                ? withPermit(() -> transactions.suspending(() -> transactions.inNewTransaction(work)))
                : transactions.inNewTransaction(work);
    }

    private boolean isInTransaction() {
        return registry.getTransactionStatus() != Status.STATUS_NO_TRANSACTION;
    }

    /**
     * Limits how many threads hold one connection in their own transaction while they ask for a second one: as many of them as
     * the pool has connections would all wait for ever, or for the pool's half minute.
     */
    private <T> T withPermit(Callable<T> work) throws Exception {
        if (!isInTransaction()) {
            return work.call();
        }
        awaitPermit();
        try {
            return work.call();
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

    /** False also if another transaction, such as an operator's, holds the row for longer than we wait. */
    public boolean unlessLocked(Callable<Boolean> step) throws Exception {
        try {
            return step.call();
        } catch (Exception failure) {
            if (fault(failure).isLockTimeout()) {
                return false;
            }
            throw failure;
        }
    }

    /**
     * In the calling thread's transaction, and nowhere else: a pool gives a thread that has lost its transaction, as to a
     * timeout, a connection that commits by itself, and what is to go with a rollback would stay. A connection that is
     * there while the transaction is still active takes part in it.
     */
    public <T> T inCallersTransaction(SqlFunction<Session, T> work) throws SQLException {
        return route.follow(() -> onConnectionOfCallers(work, SqlDatabase::logged));
    }

    /**
     * The same for a check that the application has not asked for, so a pool that enlists nothing any more is no mistake. False if the
     * caller may have switched the thread to another database.
     */
    boolean checkAtCommit(SqlFunction<Session, Boolean> check) throws SQLException {
        return route.isFixed() && route.follow(() -> onConnectionOfCallers(check, IllegalStateException::new));
    }

    private <T> T onConnectionOfCallers(
            SqlFunction<Session, T> work, Function<String, IllegalStateException> ifNotEnlisted) throws SQLException {
        Optional<Connection> enlisted = payaraPool.flatMap(this::enlisted);
        if (enlisted.isPresent()) {
            return inCallersTransaction(enlisted.get(), work, ifNotEnlisted);
        }
        try {
            return CallingComponent.joined(() -> {
                try (Connection connection = connectionOfCallers()) {
                    return inCallersTransaction(connection, work, ifNotEnlisted);
                }
            });
        } catch (SQLException | RuntimeException failure) {
            throw failure;
        } catch (Exception ofManager) {
            throw new IllegalStateException("The transaction manager failed", ofManager);
        }
    }

    private Optional<Connection> enlisted(PayaraPool pool) {
        return Optional.ofNullable(registry.getTransactionKey()).flatMap(pool::connectionOf);
    }

    private <T> T inCallersTransaction(
            Connection connection, SqlFunction<Session, T> work, Function<String, IllegalStateException> ifNotEnlisted)
            throws SQLException {
        route.arrivedAt(connection);
        try (Session session = Session.inCallersTransaction(connection, this)) {
            if (registry.getTransactionStatus() != Status.STATUS_ACTIVE) {
                throw new IllegalStateException("This thread is in no transaction that can still commit");
            }
            if (rejectsAutoCommit && session.isAutoCommit()) {
                throw ifNotEnlisted.apply(NOT_ENLISTED);
            }
            try {
                return work.apply(session);
            } catch (SQLException failure) {
                if (!fallsBack(failure)) {
                    throw failure;
                }
                // Fails again if the error has aborted the transaction.
                return work.apply(session);
            }
        }
    }

    /** A mistake of the application. Its HTTP client is only asked to retry, which does not help. */
    static IllegalStateException logged(String mistake) {
        Warnings.log(new Problem(Message.UNUSABLE_TRANSACTION, "idempotent.datasource", mistake));
        return new IllegalStateException(mistake);
    }

    /** From now on work in a caller's transaction uses the connection that the transaction has, if this server exposes it. */
    public void findPayaraPool() {
        try {
            payaraPool = apart(() -> inCallersTransaction(session -> PayaraPool.of(registry.getTransactionKey())
                    .filter(pool -> enlisted(pool).isPresent())));
        } catch (Exception other) {
            Warnings.log(
                    new Problem(
                            Message.CONNECTION_NOT_EXPOSED,
                            "idempotent.datasource",
                            "The server does not expose the connection of a transaction. With JPA an idempotent call may need a second one: make the"
                                    + " pool larger than the number of threads that use it, or use XA."),
                    RedactedSqlError.redact(other));
        }
    }

    /** From now on {@link #watchForAbort} works, if the database needs it and its driver exposes the transaction state. */
    public void findAborts() {
        try {
            detectsAborts = apart(() -> inCallersTransaction(session -> dialect.watchForAbort(session.connection())
                    .filter(isAborted -> !isAborted.getAsBoolean())
                    .isPresent()));
        } catch (Exception other) {
            Warnings.log(
                    new Problem(
                            Message.ABORTS_NOT_REPORTED,
                            "idempotent.datasource",
                            "The driver does not report whether an error has aborted a transaction, whose commit then rolls"
                                    + " back silently. Call setRollbackOnly wherever the application catches an"
                                    + " SQLException."),
                    RedactedSqlError.redact(other));
        }
    }

    /** Tries the dialect's query for the id of a transaction, for which the database user may lack a privilege. */
    public void findTransactionIds() {
        try {
            read(dialect::transactionId);
            mayReadTransactionIds = true;
        } catch (Exception denied) {
            RedactedSqlError.log(System.Logger.Level.DEBUG, "The database does not identify transactions", denied);
        }
    }

    boolean mayReadTransactionIds() {
        return mayReadTransactionIds;
    }

    boolean hasFixedRoute() {
        return route.isFixed();
    }

    boolean detectsAborts() {
        return detectsAborts;
    }

    /** Empty if the database needs no such watch, or if its driver does not allow one. */
    Optional<AbortWatch> watchForAbort(Connection connection) throws SQLException {
        return detectsAborts
                ? Optional.of(new AbortWatch(dialect.watchForAbort(connection).orElseThrow(), registry))
                : Optional.empty();
    }

    /** For a pool whose enlisted connections report no auto-commit: one that reports it is outside of the transaction. */
    public void rejectAutoCommit() {
        rejectsAutoCommit = true;
    }

    private Connection connectionOfCallers() {
        try {
            return source.getConnection();
        } catch (SQLException rejected) {
            // A transaction that has timed out enlists nothing either.
            int status = registry.getTransactionStatus();
            throw failures.noConnection(
                    rejected, status == Status.STATUS_ACTIVE || status == Status.STATUS_MARKED_ROLLBACK);
        }
    }

    /** As the pool gives its connections: asked once. */
    boolean isSerializable() throws Exception {
        if (isolation.get() == 0) {
            isolation.set(read(session -> session.connection().getTransactionIsolation()));
        }
        return isolation.get() == Connection.TRANSACTION_SERIALIZABLE;
    }

    @SuppressWarnings("try") // the timeout is only there to be closed
    private <T> T onConnection(SqlFunction<Session, T> work) throws SQLException {
        return route.follow(() -> {
            try (Connection connection = source.getConnection();
                    Undo timeout = networkTimeout.set(connection);
                    Session session = Session.own(connection, this)) {
                route.arrivedAt(connection);
                return work.apply(session);
            }
        });
    }

    /** From now on statements leave out the columns of all other migrations. */
    public synchronized void useOnly(Set<Migration> migrations) {
        statements = statements.usingOnly(migrations);
    }

    /** From now on statements name the tables like this. */
    public synchronized void useTables(TableNames names) {
        statements = statements.naming(names);
    }

    public TableNames tableNames() {
        return statements.tables();
    }

    /** From now on all connections are taken on this route. */
    public void routeBy(Route toThisDatabase) {
        route = toThisDatabase;
    }

    /** From now on the records of these operations are marked as those of annotated methods. */
    public void markAsMethods(Set<String> operations) {
        methods = Set.copyOf(operations);
    }

    boolean isMethod(String operation) {
        return methods.contains(operation);
    }

    /** From now on strings are fitted to the character set of the tables. */
    public void findEncoding() throws Exception {
        encodingOfTables = read(dialect::encoding);
        encoding = encodingOfTables;
    }

    /** For connections that change characters which the tables could store. */
    public void escapeNonAscii() {
        encoding = encodingOfTables.asciiOnly();
    }

    /** How rows may spell an operation. Earlier releases, and nodes with other connections, escape other characters. */
    public List<String> spellings(String operation) {
        return Stream.of(encodingOfTables, encodingOfTables.asciiOnly())
                .map(each -> each.encode(Row.text(operation, Row.OPERATION_LENGTH)))
                .distinct()
                .toList();
    }

    /** What a failure means, whatever it is wrapped in. */
    public Fault fault(Throwable failure) {
        return RedactedSqlError.databaseErrors(failure).stream()
                .map(dialect::fault)
                .min(Comparator.naturalOrder())
                .orElse(Fault.OTHER);
    }

    /** Logs a failure that makes a step unavailable, and returns it in a form that quotes no data. */
    public Exception reported(Exception failure) {
        return failures.report(failure);
    }

    /**
     * Stops using migrations if a statement has missed one of their columns. Behind a routing datasource without TenantDatabases, startup sees only one of
     * the databases.
     *
     * @return whether that was the failure, so that the work can be retried
     */
    private boolean fallsBack(Exception failure) {
        List<SQLException> errors = RedactedSqlError.databaseErrors(failure);
        Optional<Migration> missing = Stream.of(Migration.values())
                .filter(migration -> errors.stream().anyMatch(error -> lacksColumn(error, migration)))
                .findFirst();
        if (missing.isPresent() && statements.uses(missing.get())) {
            useOnly(Set.of());
            Warnings.log(new Problem(
                    Message.PENDING_MIGRATION,
                    "idempotent.schema",
                    " a migration has not run in one of the databases behind idempotent.datasource. Run "
                            + missing.get().script() + " in each, and restart. Until then, "
                            + missing.get().withoutIt()));
        }
        return missing.isPresent();
    }

    /** By the two SQLStates of an unknown column. */
    private static boolean lacksColumn(SQLException error, Migration migration) {
        String message = String.valueOf(error.getMessage()).toLowerCase(Locale.ROOT);
        return String.valueOf(error.getSQLState()).matches("42703|42S22")
                && migration.columns().stream().anyMatch(message::contains);
    }

    public TextEncoding encoding() {
        return encoding;
    }

    public Statements statements() {
        return statements;
    }

    Options options() {
        return options;
    }

    TransactionSynchronizationRegistry registry() {
        return registry;
    }

    public Dialect dialect() {
        return dialect;
    }

    public DataSource source() {
        return source;
    }

    FailureLog failures() {
        return failures;
    }
}
