// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotency;
import io.idempotent.IdempotencyContext;
import io.idempotent.IdempotencyException;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.Reconciles;
import io.idempotent.Recovery;
import io.idempotent.Refusal;
import io.idempotent.WhenSucceeded;
import io.idempotent.calls.Ledger;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;
import io.idempotent.testing.Application;
import io.idempotent.testing.ConcurrentCalls;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.fail;

/** Which commits wait for PostgreSQL's disk. A trigger notes the setting that each transaction commits with. */
@Tag("slow")
class AsyncCommitTest {
    private static final String WAITS = "reservation on, completion on";
    private static final String ASYNC = "reservation off, completion on";

    private static Application application;

    private final Till till = application.bean(Till.class);
    private final IdempotencyContext context = application.bean(IdempotencyContext.class);
    private final IdempotentOperation<Long> operation =
            application.bean(Idempotency.class).operation(fresh(), Long.class).build();

    @ApplicationScoped
    public static class Till {
        @Inject
        Ledger ledger;

        @Transactional
        @Idempotent(key = "#{order}")
        public long book(String order) throws Exception {
            return ledger.add(order);
        }

        @Transactional
        @Idempotent(name = "charge", key = "#{order}", recovery = Recovery.RECONCILE)
        public long charge(String order) throws Exception {
            return ledger.add(order);
        }

        @Transactional
        @Idempotent(key = "#{order}", whenSucceeded = WhenSucceeded.RUN_AGAIN)
        public long recount(String order) throws Exception {
            return ledger.add(order);
        }

        @Idempotent(key = "#{order}", recovery = Recovery.RETRY)
        public long mail(String order) throws Exception {
            return ledger.add(order);
        }
    }

    /** No test calls these beans: that they could read a fencing token, or pass the context on, is enough. */
    @ApplicationScoped
    public static class WithField {
        @Inject
        IdempotencyContext context;
    }

    @Dependent
    public static class WithConstructor {
        @Inject
        WithConstructor(Instance<IdempotencyContext> context) {}
    }

    @Transactional(Transactional.TxType.NEVER)
    @Interceptor
    @Priority(Interceptor.Priority.APPLICATION)
    public static class WithInitializer {
        @Inject
        void use(IdempotencyContext context) {}

        @AroundInvoke
        Object intercept(InvocationContext invocation) throws Exception {
            return invocation.proceed();
        }
    }

    @ApplicationScoped
    @Reconciles("charge")
    public static class Charges implements Reconciler {
        @Override
        public Verdict reconcile(DoubtfulAttempt attempt) {
            return Verdict.unknown("no test leaves a doubt");
        }
    }

    @BeforeAll
    static void start() {
        startWith(Till.class, Charges.class, Ledger.class);
    }

    private static void startWith(Class<?>... beans) {
        application = Application.start(
                TestDatabase.POSTGRESQL, Map.of("idempotent.datasource", "default", "idempotent.lease", "PT1H"), beans);
        application.execute(Ledger.table(TestDatabase.POSTGRESQL));
        application.execute("""
                CREATE TABLE commits (id SERIAL, step TEXT);
                CREATE FUNCTION note() RETURNS TRIGGER LANGUAGE plpgsql AS $$ BEGIN
                  INSERT INTO commits (step) VALUES (TG_NAME || ' ' || current_setting('synchronous_commit'));
                  RETURN NULL;
                END $$""");
        note("reservation", "INSERT ON idempotency_reservation");
        note("renewal", "INSERT OR UPDATE ON idempotency_lease");
        note("completion", "UPDATE ON idempotency_reservation");
    }

    private static void note(String name, String event) {
        application.execute("CREATE CONSTRAINT TRIGGER " + name + " AFTER " + event
                + " INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION note()");
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    private static String fresh() {
        return UUID.randomUUID().toString();
    }

    private static String commits(Callable<?> call) throws Exception {
        application.execute("DELETE FROM commits");
        call.call();
        return application.text("SELECT string_agg(step, ', ' ORDER BY id) FROM commits");
    }

    private String commitsAround(Callable<Long> business) throws Exception {
        return commits(() -> operation.key(fresh()).call(business));
    }

    private long fence() {
        return context.fence().orElseThrow();
    }

    /** Leaves what a crash of the database leaves of a reservation that was not on its disk. */
    private static void lose(String order) throws Exception {
        try (OtherThread other = new OtherThread()) {
            other.does(
                    () -> application.execute("DELETE FROM idempotency_reservation WHERE key_text = '" + order + "'"));
        }
    }

    private static void assertRejected(Refusal why, Callable<?> call) {
        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(call::call)
                .extracting(IdempotencyException::refusal)
                .isEqualTo(why);
    }

    @Test
    void afterTheFirstCall_onlyTheMethodsCommitWaits() throws Exception {
        assertThat(commits(() -> till.book(fresh()))).isEqualTo(WAITS);
        assertThat(commits(() -> till.book(fresh()))).isEqualTo(ASYNC);
    }

    @Test
    void whatARollbackDoesNotUndo_alwaysWaits() throws Exception {
        for (int i = 0; i < 2; i++) {
            assertThat(commits(() -> till.charge(fresh()))).isEqualTo(WAITS);
            assertThat(commits(() -> till.mail(fresh()))).isEqualTo(WAITS);
        }
    }

    /** After a crash of the database a second run would begin beside the first. */
    @Test
    void mutualExclusion_alwaysWaits() throws Exception {
        assertThat(commits(() -> till.recount(fresh()))).isEqualTo(WAITS);
        assertThat(commits(() -> till.recount(fresh()))).isEqualTo(WAITS);
    }

    @Test
    void operationThatReadsFences_alwaysWaits() throws Exception {
        assertThat(commitsAround(this::fence)).isEqualTo(WAITS);
        assertThat(commitsAround(this::fence)).isEqualTo(WAITS);
    }

    @Test
    void fenceThatALaterCallReads_isOnTheDiskFirst() throws Exception {
        commitsAround(() -> 1L);

        assertThat(commitsAround(() -> fence() + fence())).isEqualTo("reservation off, renewal on, completion on");
        assertThat(commitsAround(() -> 1L)).isEqualTo(WAITS);
    }

    @ParameterizedTest
    @ValueSource(classes = {WithField.class, WithConstructor.class, WithInitializer.class})
    void applicationThatInjectsTheContext_alwaysWaits(Class<?> bean) throws Exception {
        stop();
        startWith(Till.class, Charges.class, Ledger.class, bean);
        try {
            Till beside = application.bean(Till.class);
            beside.book(fresh());

            assertThat(commits(() -> beside.book(fresh()))).isEqualTo(WAITS);
        } finally {
            stop();
            start();
        }
    }

    @Test
    void threadsThatReadOneFence_shareOneRenewal() throws Exception {
        commitsAround(() -> 1L);

        assertThat(commitsAround(() -> {
                    IdempotencyContext captured = context.capture();
                    ConcurrentCalls.once(4, Duration.ofMinutes(1), thread -> captured.fence());
                    return 1L;
                }))
                .isEqualTo("reservation off, renewal on, completion on");
    }

    @Test
    void fenceThatIsReadAfterTheCommit_isGiven() throws Exception {
        commitsAround(() -> 1L);
        IdempotencyContext[] captured = new IdempotencyContext[1];

        assertThat(commitsAround(() -> {
                    captured[0] = context.capture();
                    return 1L;
                }))
                .isEqualTo(ASYNC);
        assertThat(captured[0].fence()).isPresent();
    }

    @Test
    void fenceOfALostReservation_isNotGiven() throws Exception {
        commitsAround(() -> 1L);
        String order = fresh();

        assertRejected(
                Refusal.LEASE_LOST,
                () -> operation.key(order).call(() -> {
                    lose(order);
                    return fail("Got fence " + fence());
                }));
    }

    @Test
    void fenceThatTheDatabaseDoesNotConfirm_isNotGiven() throws Exception {
        commitsAround(() -> 1L);
        application.execute("ALTER TABLE idempotency_lease ADD CONSTRAINT refuses CHECK (FALSE) NOT VALID");
        try {
            assertRejected(Refusal.UNAVAILABLE, () -> commitsAround(this::fence));
        } finally {
            application.execute("ALTER TABLE idempotency_lease DROP CONSTRAINT refuses");
        }
    }

    @Test
    void methodWhoseReservationIsLost_rollsBack() throws Exception {
        commitsAround(() -> 1L);
        String order = fresh();
        Ledger ledger = application.bean(Ledger.class);

        assertRejected(
                Refusal.LEASE_LOST,
                () -> operation.key(order).call(() -> {
                    lose(order);
                    return ledger.add(order);
                }));
        operation.key(order).call(() -> ledger.add(order));

        assertThat(ledger.rows(order)).isOne();
    }
}
