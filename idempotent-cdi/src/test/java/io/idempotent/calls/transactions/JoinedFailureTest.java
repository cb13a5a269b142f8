// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import jakarta.transaction.UserTransaction;

import io.idempotent.CallResult;
import io.idempotent.CallResult.Status;
import io.idempotent.CommittedFailureException;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.InvalidOperationException;
import io.idempotent.Recovery;
import io.idempotent.TransactionLostException;
import io.idempotent.WhenSucceeded;
import io.idempotent.calls.Ledger;
import io.idempotent.testing.Application;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A failure in the caller's transaction neither commits nor becomes final, unless the method declares that. */
@OnDatabases
@SuppressWarnings("NullAway.Init") // JUnit and CDI set the fields.
class JoinedFailureTest {
    private static Application application;

    @Parameter
    TestDatabase database;

    private final Orders orders = application.bean(Orders.class);
    private final Ledger ledger = application.bean(Ledger.class);
    private final UserTransaction transaction = com.arjuna.ats.jta.UserTransaction.userTransaction();
    private final String order = UUID.randomUUID().toString();

    @ApplicationScoped
    static class Orders {
        @Inject
        Ledger ledger;

        @Transactional
        @Idempotent(name = "place", key = "#{order}")
        void place(String order, Callable<?> rest) throws Exception {
            write(order, rest);
        }

        @Transactional
        @Idempotent(name = "suppressed", key = "#{order}")
        void suppressed(String order, Callable<?> rest) throws Exception {
            write(order, rest);
        }

        @Transactional(dontRollbackOn = IOException.class)
        @Idempotent(name = "declared", key = "#{order}")
        void declared(String order, Callable<?> rest) throws Exception {
            write(order, rest);
        }

        @Transactional(TxType.REQUIRES_NEW)
        @Idempotent(name = "apart", key = "#{order}")
        void apart(String order, Callable<?> rest) throws Exception {
            write(order, rest);
        }

        @Idempotent(name = "mail", key = "#{order}", recovery = Recovery.RETRY)
        void mail(String order, Callable<?> send) throws Exception {
            send.call();
        }

        @Transactional
        @Idempotent(name = "lock", key = "#{order}", whenSucceeded = WhenSucceeded.RUN_AGAIN)
        void locked(String order, Callable<?> rest) throws Exception {
            write(order, rest);
        }

        private void write(String order, Callable<?> rest) throws Exception {
            ledger.add(order);
            rest.call();
        }
    }

    private interface Step {
        void run(String order, Callable<?> rest) throws Exception;
    }

    @BeforeParameterizedClassInvocation
    static void start(TestDatabase database) {
        Map<String, String> settings =
                Map.of("idempotent.datasource", "default", "idempotent.suppress-checks", "suppressed:171,lock:735");
        application = Application.start(database, settings, Orders.class, Ledger.class);
        application.execute(Ledger.table(database));
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        application.close();
    }

    /** The caller writes a row of its own, catches the method's exception, and commits. */
    private void catchFailureOf(Step step) throws Exception {
        transaction.begin();
        ledger.add("caller of " + order);
        assertThatThrownBy(() -> step.run(order, () -> {
                    throw new IOException("declined");
                }))
                .isInstanceOf(IOException.class);
        transaction.commit();
    }

    private void assertRows(long ofCaller, long ofMethod) throws SQLException {
        assertThat(ledger.rows("caller of " + order)).as("caller").isEqualTo(ofCaller);
        assertThat(ledger.rows(order)).as("method").isEqualTo(ofMethod);
    }

    @Test
    void undeclaredException_failsTheCommit_andTheRetryRunsOnce() throws Exception {
        assertThatThrownBy(() -> catchFailureOf(orders::place))
                .isInstanceOf(RollbackException.class)
                .hasStackTraceContaining("IDEMPOTENT-171");
        assertRows(0, 0);

        orders.place(order, () -> "paid");
        orders.place(order, () -> "paid");

        assertRows(0, 1);
    }

    @Test
    void declaredException_commits_andIsFinal() throws Exception {
        catchFailureOf(orders::declared);

        assertThatThrownBy(() -> orders.declared(order, () -> "paid")).isInstanceOf(CommittedFailureException.class);
        assertRows(1, 1);
    }

    /** A caller that caught the method's own exception would return a success, and its container roll back silently. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failureThatCannotBeRecorded_tellsTheCallerThatItsTransactionIsLost(boolean isDeclared) throws Exception {
        Step step = isDeclared ? orders::declared : orders::suppressed;
        IOException declined = new IOException("declined");
        transaction.begin();
        try {
            ledger.add("caller of " + order);
            assertThatThrownBy(() -> step.run(order, () -> {
                        application.execute("DELETE FROM idempotency_reservation");
                        throw declined;
                    }))
                    .isInstanceOf(TransactionLostException.class)
                    .hasCause(declined);
            assertThat(transaction.getStatus()).isEqualTo(jakarta.transaction.Status.STATUS_MARKED_ROLLBACK);
        } finally {
            transaction.rollback();
        }

        step.run(order, () -> "paid");
        assertRows(0, 1);
    }

    @Test
    void suppression_letsTheFailureCommit() throws Exception {
        catchFailureOf(orders::suppressed);

        assertRows(1, 1);
    }

    @Test
    void transactionOfItsOwn_letsTheCallerGoOn() throws Exception {
        catchFailureOf(orders::apart);
        assertRows(1, 0);

        orders.apart(order, () -> "paid");

        assertRows(1, 1);
    }

    @Test
    void retryableMethodWithoutTransaction_releasesItsKey() throws Exception {
        AtomicInteger sent = new AtomicInteger();
        catchFailureOf(orders::mail);

        orders.mail(order, sent::incrementAndGet);
        orders.mail(order, sent::incrementAndGet);

        assertThat(sent).hasValue(1);
        assertRows(1, 0);
    }

    @Test
    void lock_leavesTheDecisionToItsCaller() throws Exception {
        catchFailureOf(orders::locked);

        assertRows(1, 1);
    }

    @Test
    void itemOfRunEachThatCatchesTheException_fails_andIsNotDeliveredAgain() throws Exception {
        IdempotentOperation<Void> receive =
                application.bean(Idempotency.class).operation("receive").build();
        AtomicInteger declines = new AtomicInteger();
        Callable<?> decline = () -> {
            throw new IOException("decline " + declines.incrementAndGet());
        };

        List<CallResult<String>> results =
                receive.runEach(List.of("before " + order, order, "after " + order), receive::key, item -> {
                    try {
                        orders.place(item, item.equals(order) ? decline : () -> "paid");
                    } catch (IOException declined) {
                        ledger.add("caller of " + item);
                    }
                });

        assertThat(results).map(CallResult::status).containsExactly(Status.RAN, Status.FAILED, Status.RAN);
        assertThat(declines).hasValue(2);
        assertRows(0, 0);
    }

    @Test
    void runAgain_rollsBackWithItsCaller() throws Exception {
        orders.place(order, () -> "paid");

        releaseInTransaction("place");
        transaction.rollback();
        orders.place(order, () -> "paid");

        assertRows(0, 1);
    }

    @Test
    void runAgain_commitsWithItsCaller_whoMayRepeatTheCallAtOnce() throws Exception {
        orders.place(order, () -> "paid");

        releaseInTransaction("place");
        orders.place(order, () -> "paid");
        transaction.commit();
        orders.place(order, () -> "paid");

        assertRows(0, 2);
    }

    @Test
    void runAgain_rejectsACallOutsideItsTransaction_insteadOfReplayingIt() throws Exception {
        orders.apart(order, () -> "paid");

        releaseInTransaction("apart");
        try {
            assertThatThrownBy(() -> orders.apart(order, () -> "paid"))
                    .isInstanceOf(InvalidOperationException.class)
                    .hasMessageContaining("runAgain");
        } finally {
            transaction.commit();
        }
        orders.apart(order, () -> "paid");
        orders.apart(order, () -> "paid");

        assertRows(0, 2);
    }

    /** An observer of {@code AFTER_SUCCESS} runs in this phase. */
    @Test
    void runAgain_afterItsCallersCommit_commitsAtOnce() throws Exception {
        orders.place(order, () -> "paid");

        TransactionSynchronizationRegistry registry = application.bean(TransactionSynchronizationRegistry.class);
        transaction.begin();
        registry.registerInterposedSynchronization(afterEnd(() -> release("place")));
        transaction.commit();
        orders.place(order, () -> "paid");

        assertRows(0, 2);
    }

    private static Synchronization afterEnd(Runnable step) {
        return new Synchronization() {
            @Override
            public void beforeCompletion() {}

            @Override
            public void afterCompletion(int status) {
                step.run();
            }
        };
    }

    private void releaseInTransaction(String operation) throws Exception {
        transaction.begin();
        assertThat(release(operation)).isTrue();
    }

    private boolean release(String operation) {
        IdempotencyRecords records = application.bean(IdempotencyRecords.class);
        String id = records.find(operation, Optional.empty(), Optional.empty(), order)
                .orElseThrow()
                .id();
        return records.runAgain(id, "ann", "the order is cancelled");
    }
}
