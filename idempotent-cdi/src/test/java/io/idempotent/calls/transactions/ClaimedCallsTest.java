// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;

import io.idempotent.Durability;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyException;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.KeyReusedException;
import io.idempotent.OperationInProgressException;
import io.idempotent.Refusal;
import io.idempotent.TransactionLostException;
import io.idempotent.calls.CheckedBusinessException;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.Steps;
import io.idempotent.testing.Application;
import io.idempotent.testing.CommitCuts;
import io.idempotent.testing.CuttingDriver;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Methods that claim their keys in the transaction that they begin themselves. */
@OnDatabases
class ClaimedCallsTest {

    /** The tag of a subclass that puts Redis in front of the database. */
    static final String WITH_REDIS = "with-redis";

    private static Application application;
    private static RedisProcess redis;

    @Parameter
    TestDatabase database;

    private final String order = UUID.randomUUID().toString();
    private final Till till = application.bean(Till.class);
    private final Steps steps = application.bean(Steps.class);
    private final UserTransaction transaction = com.arjuna.ats.jta.UserTransaction.userTransaction();

    /** The same booking, claimed and reserved. */
    @ApplicationScoped
    @Transactional(dontRollbackOn = CheckedBusinessException.class)
    public static class Till {

        @Inject
        Ledger ledger;

        @Inject
        Steps steps;

        @Idempotent(key = "#{order}", payload = "#{amount}", durability = Durability.CLAIMED)
        public long claimed(String order, int amount) throws Exception {
            return book(order);
        }

        @Idempotent(key = "#{order}")
        public long reserved(String order) throws Exception {
            return book(order);
        }

        private long book(String order) throws Exception {
            long entry = ledger.add(order);
            steps.take(order);
            return entry;
        }
    }

    /** Takes a step between the commit point and the commit. */
    @Idempotent
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE + 205)
    public static class BeforeCommit {

        @Inject
        Steps steps;

        @AroundInvoke
        Object around(InvocationContext invocation) throws Exception {
            Object result = invocation.proceed();
            steps.take("commit " + invocation.getParameters()[0]);
            return result;
        }
    }

    /** For orders that ask for it: expects the first transaction to fail, and retries it. */
    @Idempotent
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE + 180)
    public static class Retry {

        @AroundInvoke
        Object around(InvocationContext invocation) throws Exception {
            if (invocation.getParameters()[0].toString().startsWith("retried")) {
                assertThatThrownBy(invocation::proceed).isInstanceOf(Exception.class);
            }
            return invocation.proceed();
        }
    }

    @BeforeParameterizedClassInvocation
    static void start(TestDatabase database, TestInfo test) {
        Map<String, String> settings = new HashMap<>(Map.of("idempotent.datasource", "default"));
        redis = RedisProcess.notStarted();
        if (test.getTags().contains(WITH_REDIS)) {
            redis.start();
            settings.put("idempotent.redis.address", redis.address());
        }
        application = Application.start(
                database,
                JtaServer.cuttingPool(database.newUrl(), 4),
                settings,
                Till.class,
                BeforeCommit.class,
                Retry.class,
                Ledger.class,
                Steps.class);
        application.execute(Ledger.table(database));
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        application.close();
        redis.close();
    }

    private static long bookings(String order) throws Exception {
        return application.bean(Ledger.class).rows(order);
    }

    private static <T> T onOtherThread(Callable<T> step) throws Exception {
        try (OtherThread other = new OtherThread()) {
            return other.does(step);
        }
    }

    private long committedRecords() throws Exception {
        return onOtherThread(() ->
                application.number("SELECT COUNT(*) FROM idempotency_reservation WHERE key_text = '" + order + "'"));
    }

    private void once(String name, Steps.Step step) {
        steps.on(name, () -> {
            steps.clear(name);
            step.take();
        });
    }

    @Test
    void recordCommitsWithTheMethod_andDuplicatesGetItsResult() throws Exception {
        once(order, () -> assertThat(committedRecords()).isZero());

        long entry = till.claimed(order, 1);

        assertThat(committedRecords()).isOne();
        assertThat(till.claimed(order, 1)).isEqualTo(entry);
        assertThatExceptionOfType(KeyReusedException.class).isThrownBy(() -> till.claimed(order, 2));
        assertThat(bookings(order)).isOne();
    }

    @Test
    void byDefault_theRecordCommitsBeforeTheMethodRuns() throws Exception {
        once(order, () -> assertThat(committedRecords()).isOne());

        till.reserved(order);

        assertThat(bookings(order)).isOne();
    }

    @Test
    void duplicateOfARunningCall_isInProgress() throws Exception {
        once(
                order,
                () -> assertThat(onOtherThread(() -> catchThrowable(() -> till.claimed(order, 1))))
                        .isInstanceOf(OperationInProgressException.class));

        till.claimed(order, 1);

        assertThat(bookings(order)).isOne();
    }

    @Test
    void failureThatCommits_keepsTheKey() throws Exception {
        Exception failure = new CheckedBusinessException("no stock");
        once(order, () -> {
            throw failure;
        });

        assertThatThrownBy(() -> till.claimed(order, 1)).isSameAs(failure);

        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(() -> till.claimed(order, 1))
                .extracting(IdempotencyException::refusal)
                .isEqualTo(Refusal.FAILED);
        assertThat(bookings(order)).isOne();
    }

    @Test
    void sameCallBetweenCommitPointAndCommit_isADuplicate() throws Exception {
        once("commit " + order, () -> till.claimed(order, 1));
        till.claimed(order, 1);
        assertThat(bookings(order)).isOne();

        once("commit " + order, () -> till.reserved(order));
        till.reserved(order);
        assertThat(bookings(order)).isEqualTo(2);
    }

    @Test
    void silentRollbackAfterTheCommitPoint_givesNoResult() throws Exception {
        once("commit " + order, transaction::setRollbackOnly);

        assertThatExceptionOfType(TransactionLostException.class).isThrownBy(() -> till.claimed(order, 1));

        till.claimed(order, 1);
        assertThat(bookings(order)).isOne();
    }

    @ParameterizedTest
    @EnumSource(names = {"APPLIED", "NOT_APPLIED"})
    void commitWithoutAReply_isRetried_andBookedOnce(CommitCuts.Cut cut) throws Exception {
        String retried = "retried " + order;
        once(retried, () -> CuttingDriver.cutNextCommit(cut));

        long entry = till.claimed(retried, 1);

        assertThat(application.number("SELECT id FROM ledger WHERE order_no = '" + retried + "'"))
                .isEqualTo(entry);
        assertThat(bookings(retried)).isOne();
    }

    @Test
    void rejectionInACallersTransaction_doesNotRollThatBack() throws Exception {
        transaction.begin();
        try {
            till.claimed(order, 1);
            assertThatExceptionOfType(KeyReusedException.class).isThrownBy(() -> till.claimed(order, 2));
        } finally {
            transaction.commit();
        }

        assertThat(bookings(order)).isOne();
    }

    @Test
    void operationOfAProgram_claimsToo() throws Exception {
        IdempotentOperation<Long> operation = application
                .bean(Idempotency.class)
                .operation("program", Long.class)
                .durability(Durability.CLAIMED)
                .build();
        Callable<Long> booking = () -> {
            assertThat(committedRecords()).isZero();
            return application.bean(Ledger.class).add(order);
        };

        Long entry = operation.key(order).call(booking);

        assertThat(operation.key(order).call(booking)).isEqualTo(entry);
        assertThat(bookings(order)).isOne();
    }
}
