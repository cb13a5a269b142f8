// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;

import io.agroal.api.AgroalDataSource;
import io.idempotent.DocumentNumbers;
import io.idempotent.Durability;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyEvent;
import io.idempotent.IdempotencyException;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.KeyedCall.Action;
import io.idempotent.OperationBuilder;
import io.idempotent.Recovery;
import io.idempotent.TransactionBoundary;
import io.idempotent.TransactionLostException;
import io.idempotent.WhenSucceeded;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.jobs.CallsThatSkipTest.Timer;
import io.idempotent.internal.store.sql.dialect.Dialects;
import io.idempotent.testing.Application;
import io.idempotent.testing.BrokenCommits;
import io.idempotent.testing.BrokenCommits.Loss;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.FaultProxy;
import io.idempotent.testing.ForwardingPool;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.RoutedTenants;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Narayana reports a success if an XA connection of MariaDB's driver breaks at the commit. No caller may get that success. */
@Tag("slow")
@Tag("mariadb")
@ParameterizedClass(name = "{0}")
@EnumSource(LostCommitTest.Setup.class)
class LostCommitTest {
    private static final TestDatabase DATABASE = TestDatabase.MARIADB;
    private static final String BUSINESS_WRITE = "INSERT INTO ledger";
    private static final BrokenCommits COMMITS = new BrokenCommits();
    private static final Queue<IdempotencyEvent.Outcome> EVENTS = new ConcurrentLinkedQueue<>();

    /** How many of the thread's next requests for a connection fail, as they do if the pool is exhausted. */
    private static final ThreadLocal<Integer> POOL_TIMEOUTS = ThreadLocal.withInitial(() -> 0);

    private static String url;
    private static FaultProxy proxy;
    private static RedisProcess redis;
    private static AgroalDataSource pool;
    private static Application application;

    @Parameter
    Setup setup;

    private final String order = UUID.randomUUID().toString();

    enum Setup {
        PLAIN,
        TENANT_WITH_REDIS,
        READ_UNCOMMITTED
    }

    enum Kind {
        METHOD(it -> it),
        CLAIMED_METHOD(it -> it),
        RESERVED(it -> it),
        CLAIMED(Kind::claimed),
        NEW_TRANSACTION_IN_CALLERS(it -> it.transaction(TransactionBoundary.REQUIRES_NEW)),
        BATCH(it -> it),
        EACH(it -> it),
        EACH_OF_ONE(it -> it),
        LOCK(it -> it.whenSucceeded(WhenSucceeded.RUN_AGAIN)),
        CLAIMED_LOCK(it -> claimed(it).whenSucceeded(WhenSucceeded.RUN_AGAIN)),
        JOB(it -> it.period(Duration.ofDays(1))),
        SHORT_RETENTION(it -> claimed(it).retention(Duration.ofSeconds(30)));

        @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
        private final UnaryOperator<OperationBuilder<Void>> options;

        Kind(UnaryOperator<OperationBuilder<Void>> options) {
            this.options = options;
        }

        private static OperationBuilder<Void> claimed(OperationBuilder<Void> builder) {
            return builder.durability(Durability.CLAIMED);
        }
    }

    @ApplicationScoped
    public static class Desk {
        @Inject
        Ledger ledger;

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "reserved", key = "#{order}")
        public long reserved(String order) throws SQLException {
            return ledger.add(order);
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "claimed", key = "#{order}", durability = Durability.CLAIMED)
        public long claimed(String order) throws SQLException {
            return ledger.add(order);
        }

        void observe(@Observes IdempotencyEvent event) {
            EVENTS.add(event.outcome());
        }
    }

    @BeforeParameterizedClassInvocation
    static void start(Setup setup) throws Exception {
        url = DATABASE.newUrl().replaceFirst("jdbc:\\w+", "jdbc:mariadb");
        proxy = FaultProxy.before(url, COMMITS);
        redis = RedisProcess.started();
        String options = setup == Setup.READ_UNCOMMITTED ? "&transactionIsolation=READ-UNCOMMITTED" : "";
        pool = withTimeouts(JtaServer.xaPool(proxy.url(url) + options, 5, "org.mariadb.jdbc.MariaDbDataSource"));
        execute(Ledger.table(DATABASE));
        application = setup == Setup.TENANT_WITH_REDIS
                ? Application.start(
                        DATABASE,
                        new RoutedTenants().add("acme", pool).dataSource(),
                        Map.of(
                                "idempotent.datasource",
                                "default",
                                "idempotent.redis.address",
                                redis.address(),
                                "idempotent.suppress-checks",
                                "*:281,*:760"),
                        Desk.class,
                        Timer.class,
                        Ledger.class,
                        RoutedTenants.Databases.class)
                : Application.start(
                        DATABASE,
                        pool,
                        Map.of("idempotent.datasource", "default", "idempotent.suppress-checks", "*:281,*:760"),
                        Desk.class,
                        Timer.class,
                        Ledger.class);
        asTenant(() -> application.bean(Desk.class).reserved("opens the tenant's database"));
    }

    private static AgroalDataSource withTimeouts(AgroalDataSource source) {
        return ForwardingPool.of((method, arguments) -> {
            if (method.getName().equals("getConnection") && POOL_TIMEOUTS.get() > 0) {
                POOL_TIMEOUTS.set(POOL_TIMEOUTS.get() - 1);
                throw new SQLException("Acquisition timeout");
            }
            return method.invoke(source, arguments);
        });
    }

    @AfterEach
    void restore() {
        POOL_TIMEOUTS.remove();
        COMMITS.restore();
    }

    @AfterParameterizedClassInvocation
    static void stop() throws Exception {
        application.close();
        proxy.close();
        redis.close();
    }

    /** If this test fails after an upgrade of Narayana or the driver, the library's check may not be needed any more. */
    @Test
    void commitOfTheCaller_isLostInSilence_soStartupWarns() {
        COMMITS.breakAfter(BUSINESS_WRITE, Loss.COMMIT);

        asTenant(() -> application.bean(Timer.class).fire(() -> call(Kind.RESERVED)));

        assertThat(COMMITS.restore()).isTrue();
        assertRows(0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void poolThatTheWarningRecommends_reportsALostCommit_andNeedsNoCheck(boolean isXa) {
        String proxied = proxy.url(url);
        try (AgroalDataSource other = isXa
                ? JtaServer.xaPool(
                        proxied.replace("jdbc:mariadb", "jdbc:mysql"), 1, "com.mysql.cj.jdbc.MysqlXADataSource")
                : JtaServer.pool(proxied, 1)) {
            COMMITS.breakAfter(BUSINESS_WRITE, Loss.COMMIT);

            assertThatThrownBy(() -> application.bean(Timer.class).fire(() -> {
                        try (Connection connection = other.getConnection();
                                Statement statement = connection.createStatement()) {
                            assertThat(remedyFor(connection)).isEmpty();
                            statement.execute(BUSINESS_WRITE + "(order_no) VALUES ('lost')");
                        }
                    }))
                    .isInstanceOf(Exception.class);
            assertThat(COMMITS.restore()).isTrue();
        }
    }

    @Test
    void xaPoolInOracleMode_isRecognized() throws Exception {
        String mode = DATABASE.isMySql() ? "" : "&sessionVariables=sql_mode=ORACLE";
        try (AgroalDataSource other = JtaServer.xaPool(url + mode, 1, "org.mariadb.jdbc.MariaDbDataSource")) {
            application.bean(Timer.class).fire(() -> {
                try (Connection connection = other.getConnection()) {
                    assertThat(remedyFor(connection)).isPresent();
                }
            });
            try (Connection withoutBranch = other.getConnection()) {
                assertThat(remedyFor(withoutBranch)).isEmpty();
            }
        }
    }

    private static Optional<String> remedyFor(Connection connection) throws SQLException {
        return Dialects.of(connection.getMetaData().getDatabaseProductName()).remedyForMissingXaCodes(connection);
    }

    @ParameterizedTest
    @EnumSource
    void lostCommit_failsTheCall_andItsRetryRuns(Kind kind) {
        EVENTS.clear();
        COMMITS.breakAfter(BUSINESS_WRITE, Loss.COMMIT);

        try (LogBook log = LogBook.open()) {
            assertThatThrownBy(() -> call(kind)).isInstanceOf(TransactionLostException.class);
            assertThat(log.warnings()).anyMatch(line -> line.startsWith("IDEMPOTENT-761"));
        }

        assertThat(EVENTS).isNotEmpty().doesNotContain(IdempotencyEvent.Outcome.EXECUTED);
        assertRows(0);
        call(kind);
        assertRows(1);
    }

    @ParameterizedTest
    @EnumSource
    void lostReplyToACommit_isASuccess(Kind kind) {
        EVENTS.clear();
        COMMITS.breakAfter(BUSINESS_WRITE, Loss.REPLY);

        call(kind);

        assertThat(COMMITS.restore()).isTrue();
        assertThat(EVENTS).contains(IdempotencyEvent.Outcome.EXECUTED);
        assertRows(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"METHOD", "CLAIMED", "BATCH"})
    void commitThatCannotBeRead_failsTheCall_andItsRetryIsReplayed(Kind kind) {
        COMMITS.breakAfter(BUSINESS_WRITE, Loss.DATABASE);

        assertThatThrownBy(() -> call(kind)).isInstanceOf(TransactionLostException.class);

        COMMITS.restore();
        pool.flush(AgroalDataSource.FlushMode.ALL);
        Eventually.holds(Duration.ofMinutes(1), () -> catchThrowable(() -> call(kind)) == null);
        assertRows(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCK", "CLAIMED_LOCK", "JOB", "SHORT_RETENTION"})
    void recordThatIsGoneRightAfterTheCommit_isASuccess(Kind kind) {
        asTenant(() -> operation(kind).key("a").run(() -> {
            book("a");
            afterTransaction(() -> execute("DELETE FROM idempotency_reservation WHERE operation = '" + order + "'"));
        }));

        assertRows(1);
        assertThat(count("idempotency_reservation WHERE operation = '" + order + "'"))
                .isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"RESERVED", "CLAIMED", "LOCK", "CLAIMED_LOCK", "JOB", "SHORT_RETENTION"})
    void poolThatTimesOutAfterTheCommit_doesNotFailTheCall(Kind kind) {
        try (LogBook log = LogBook.open()) {
            asTenant(() -> operation(kind).key("a").run(() -> {
                book("a");
                afterTransaction(() -> POOL_TIMEOUTS.set(4));
            }));
            assertThat(log.warnings()).noneMatch(line -> line.startsWith("IDEMPOTENT-761"));
        }

        assertThat(POOL_TIMEOUTS.get()).isZero();
        assertRows(1);
    }

    private static void afterTransaction(Runnable action) {
        application
                .bean(TransactionSynchronizationRegistry.class)
                .registerInterposedSynchronization(new Synchronization() {
                    @Override
                    public void beforeCompletion() {}

                    @Override
                    public void afterCompletion(int status) {
                        action.run();
                    }
                });
    }

    @Test
    void callThatLeavesItsThreadInterrupted_isASuccess() {
        try {
            asTenant(() -> operation(Kind.CLAIMED).key("a").run(() -> {
                book("a");
                Thread.currentThread().interrupt();
            }));
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertRows(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"INSERT INTO \\S*idempotency_reservation", "SET state = 'S'"})
    void lostWriteOfTheLibrary_isRepeated_forAMethodWithoutTransaction(String statement) {
        IdempotentOperation<Void> send = application
                .bean(Idempotency.class)
                .operation(order)
                .transaction(TransactionBoundary.NOT_SUPPORTED)
                .recovery(Recovery.RETRY)
                .build();
        COMMITS.breakAfter(statement, Loss.COMMIT);

        asTenant(() -> send.key("a").run(() -> book("a")));
        asTenant(() -> send.key("a").run(() -> book("a")));

        assertThat(COMMITS.restore()).isTrue();
        assertRows(1);
    }

    @Test
    void documentNumberOfALostCommit_isNotHandedOut() {
        DocumentNumbers numbers = application.bean(DocumentNumbers.class);
        COMMITS.breakAfter("SELECT last_number", Loss.COMMIT);

        assertThatThrownBy(() -> asTenant(() -> numbers.next(order)))
                .isInstanceOf(IdempotencyException.class)
                .hasStackTraceContaining("does not confirm the commit");

        asTenant(() -> assertThat(numbers.next(order)).isOne());
    }

    private IdempotentOperation<Void> operation(Kind kind) {
        return kind.options
                .apply(application.bean(Idempotency.class).operation(order))
                .build();
    }

    private void call(Kind kind) {
        IdempotentOperation<Void> operation = operation(kind);
        Action single = () -> operation.key("a").run(() -> book("a"));
        asTenant(
                switch (kind) {
                    case METHOD -> () -> application.bean(Desk.class).reserved(order + "a");
                    case CLAIMED_METHOD -> () -> application.bean(Desk.class).claimed(order + "a");
                    case NEW_TRANSACTION_IN_CALLERS ->
                        () -> application.bean(Timer.class).fire(single);
                    case BATCH -> () -> operation.runBatch(List.of("a", "b", "c"), operation::key, this::book);
                    case EACH -> () -> operation.runEach(List.of("a", "b", "c"), operation::key, this::book);
                    case EACH_OF_ONE -> () -> operation.runEach(List.of("a"), operation::key, this::book);
                    default -> single;
                });
    }

    private void book(String item) throws SQLException {
        application.bean(Ledger.class).add(order + item);
    }

    private void assertRows(long rows) {
        assertThat(count("ledger WHERE order_no = '" + order + "a'")).isEqualTo(rows);
    }

    /** The locking read waits for the end of a transaction whose connection has broken. */
    private static long count(String rows) {
        return RoutedTenants.as(
                "acme", () -> application.number("SELECT COUNT(*) FROM " + rows + " LOCK IN SHARE MODE"));
    }

    private static void asTenant(Action action) {
        RoutedTenants.as("acme", () -> {
            action.run();
            return true;
        });
    }

    private static void execute(String sql) {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
