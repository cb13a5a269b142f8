// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.interceptors;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.IdempotencyException;
import io.idempotent.Idempotent;
import io.idempotent.Recovery;
import io.idempotent.Refusal;
import io.idempotent.TransactionLostException;
import io.idempotent.calls.EventRecorder;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.Steps;
import io.idempotent.testing.Application;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.OtherThread;
import org.eclipse.microprofile.faulttolerance.Asynchronous;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;
import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.faulttolerance.Timeout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * A result that the method did not return reaches the caller and is no success: the key is released for the next call,
 * and what the method wrote before it failed is rolled back.
 */
@Tag("slow")
class InterceptorResultsTest {
    private static final int BY_DEFAULT = 4010;

    private final String order = UUID.randomUUID().toString();

    /** Returns a result in place of a method that fails, or does not let it run. */
    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface Lenient {}

    @Lenient
    @Interceptor
    @Priority(Interceptor.Priority.APPLICATION)
    static class LenientInterceptor {
        @Inject
        Steps steps;

        @AroundInvoke
        Object answer(InvocationContext invocation) throws Exception {
            steps.take("entrance of " + invocation.getParameters()[0]);
            if (invocation.getParameters()[0].toString().startsWith("closed")) {
                return "closed today";
            }
            try {
                return invocation.proceed();
            } catch (IllegalStateException failure) {
                return "sorry";
            }
        }
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface Later {}

    /** Returns at once, and gives the method to whatever the test wants. */
    @Later
    @Interceptor
    @Priority(Interceptor.Priority.APPLICATION)
    static class LaterInterceptor {
        private static Consumer<Callable<?>> executor = method -> {};

        @AroundInvoke
        Object answer(InvocationContext invocation) {
            executor.accept(invocation::proceed);
            return null;
        }
    }

    @ApplicationScoped
    static class Desk {
        @Inject
        Ledger ledger;

        @Inject
        Steps steps;

        private String paid(String order) throws Exception {
            ledger.add(order);
            steps.take(order);
            return "paid";
        }

        @Transactional
        @Fallback(fallbackMethod = "later")
        @Idempotent(name = "fallback", key = "#{order}")
        public String pay(String order) throws Exception {
            return paid(order);
        }

        @Transactional
        @Timeout(100)
        @Fallback(fallbackMethod = "later")
        @Idempotent(name = "overrun", key = "#{order}")
        public String payPastTheTimeout(String order) {
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
            return "paid";
        }

        public String later(String order) {
            return "try again later";
        }

        @Transactional
        @CircuitBreaker(requestVolumeThreshold = 2, failureRatio = 0.5, delay = 60_000)
        @Fallback(fallbackMethod = "noted")
        @Idempotent(name = "breaker", key = "#{order}")
        public String payBehindABreaker(String order) throws Exception {
            return paid(order);
        }

        public String noted(String order) throws Exception {
            ledger.add("noted " + order);
            return "noted";
        }

        @Lenient
        @Transactional
        @Idempotent(name = "lenient", key = "#{order}")
        public String payLeniently(String order) throws Exception {
            return paid(order);
        }

        @Lenient
        @Idempotent(name = "outside", key = "#{order}", recovery = Recovery.RETRY)
        public String payOutsideTransactions(String order) throws Exception {
            steps.take(order);
            return "paid";
        }

        @Later
        @Idempotent(name = "later", key = "#{order}", recovery = Recovery.RETRY)
        public void payInTheBackground(String order) throws Exception {
            paid(order);
        }

        @Asynchronous
        @Fallback(fallbackMethod = "laterStill")
        @Idempotent(
                name = "staged",
                key = "#{order}",
                recovery = Recovery.RETRY,
                payload = {})
        public CompletionStage<String> payLater(String order, CompletionStage<String> outcome) {
            return outcome;
        }

        public CompletionStage<String> laterStill(String order, CompletionStage<String> outcome) {
            return CompletableFuture.completedFuture("try again later");
        }
    }

    /** What is played in an application whose Fault Tolerance has a priority. */
    private interface Play {
        void on(Application application, Desk desk, EventRecorder watch) throws Exception;
    }

    private static void at(int priority, Play play) throws Exception {
        try (Application application = Application.startWithFaultTolerance(
                Map.of(
                        "idempotent.suppress-checks",
                        "*:363,*:378,*:379",
                        "idempotent.datasource",
                        "default",
                        "mp.fault.tolerance.interceptor.priority",
                        Integer.toString(priority)),
                Desk.class,
                LenientInterceptor.class,
                LaterInterceptor.class,
                Ledger.class,
                Steps.class,
                EventRecorder.class)) {
            application.execute(Ledger.table(application.database()));
            application.bean(EventRecorder.class).forget();
            play.on(application, application.bean(Desk.class), application.bean(EventRecorder.class));
        }
    }

    private static void fail(Application application, String order) {
        application.bean(Steps.class).on(order, () -> {
            throw new IllegalStateException("the bank is away");
        });
    }

    private static long rows(Application application, String order) throws Exception {
        return application.bean(Ledger.class).rows(order);
    }

    @ParameterizedTest
    @ValueSource(ints = {BY_DEFAULT, 180, 50})
    void fallback_returnsToItsCaller_andLeavesNothing(int priority) throws Exception {
        at(priority, (application, desk, watch) -> {
            fail(application, order);
            assertThat(desk.pay(order)).isEqualTo("try again later");
            assertThat(rows(application, order)).isZero();
            application.bean(Steps.class).clear(order);

            assertThat(desk.pay(order)).isEqualTo("paid");
            assertThat(desk.pay(order)).isEqualTo("paid");
            assertThat(rows(application, order)).isOne();
            assertThat(watch.outcomes()).containsExactly(Outcome.FREED, Outcome.EXECUTED, Outcome.REPLAYED);
        });
    }

    @Test
    void fallbackForAMethodThatReturnsTooLate_isNotGivenToDuplicates() throws Exception {
        at(BY_DEFAULT, (application, desk, watch) -> {
            assertThat(desk.payPastTheTimeout(order)).isEqualTo("try again later");

            assertThatThrownBy(() -> desk.payPastTheTimeout(order))
                    .isInstanceOfSatisfying(
                            IdempotencyException.class,
                            done -> assertThat(done.refusal()).isEqualTo(Refusal.ANSWER_GONE));
        });
    }

    /** The method wrote nothing, so there is nothing to undo: what the fallback wrote is committed. */
    @ParameterizedTest
    @ValueSource(ints = {BY_DEFAULT, 180, 50})
    void openBreaker_isNoSuccess_andWhatItsFallbackWritesStays(int priority) throws Exception {
        at(priority, (application, desk, watch) -> {
            for (String failing : List.of("first", "second")) {
                fail(application, failing);
                assertThat(desk.payBehindABreaker(failing)).isEqualTo("noted");
            }
            watch.forget();
            assertThat(desk.payBehindABreaker(order)).isEqualTo("noted");
            assertThat(desk.payBehindABreaker(order)).isEqualTo("noted");

            assertThat(rows(application, order)).isZero();
            assertThat(rows(application, "noted " + order)).isEqualTo(2);
            assertThat(watch.outcomes()).doesNotContain(Outcome.REPLAYED);
        });
    }

    @Test
    void applicationInterceptorThatReturnsItsOwnResult_isNoSuccess() throws Exception {
        at(BY_DEFAULT, (application, desk, watch) -> {
            fail(application, order);
            assertThat(desk.payLeniently(order)).isEqualTo("sorry");
            assertThat(desk.payOutsideTransactions(order)).isEqualTo("sorry");
            assertThat(rows(application, order)).isZero();
            application.bean(Steps.class).clear(order);

            assertThat(desk.payLeniently(order)).isEqualTo("paid");
            assertThat(desk.payOutsideTransactions(order)).isEqualTo("paid");
            assertThat(desk.payLeniently("closed " + order)).isEqualTo("closed today");
            assertThat(watch.outcomes())
                    .containsExactly(Outcome.FREED, Outcome.FREED, Outcome.EXECUTED, Outcome.EXECUTED, Outcome.FREED);
        });
    }

    /** As by a validation, an open circuit breaker or a check of rights: the transaction commits, and nothing was done. */
    @Test
    void methodThatWasPreventedFromRunning_isNotDone_thoughItsTransactionCommits() throws Exception {
        at(BY_DEFAULT, (application, desk, watch) -> {
            Steps steps = application.bean(Steps.class);
            UserTransaction outer = com.arjuna.ats.jta.UserTransaction.userTransaction();
            steps.on("entrance of " + order, () -> {
                throw new IOException("nobody may enter");
            });
            assertThatThrownBy(() -> desk.payLeniently(order)).isInstanceOf(IOException.class);
            outer.begin();
            assertThatThrownBy(() -> desk.payLeniently(order)).isInstanceOf(IOException.class);
            outer.commit();
            steps.clear("entrance of " + order);

            assertThat(desk.payLeniently(order)).isEqualTo("paid");
            assertThat(desk.payLeniently(order)).isEqualTo("paid");
            assertThat(rows(application, order)).isOne();
            assertThat(watch.outcomes())
                    .containsExactly(Outcome.FREED, Outcome.FREED, Outcome.EXECUTED, Outcome.REPLAYED);
        });
    }

    /** As by an interceptor that makes methods asynchronous: nothing intercepts the method there, and its caller does not know. */
    @Test
    void methodThatRunsAfterTheCallReturned_isReported() throws Exception {
        at(BY_DEFAULT, (application, desk, watch) -> {
            try (LogBook log = LogBook.open();
                    OtherThread other = new OtherThread()) {
                List<Callable<?>> methods = new ArrayList<>();
                LaterInterceptor.executor = methods::add;
                desk.payInTheBackground(order);
                assertThatThrownBy(() -> methods.get(0).call()).hasMessageContaining("The method did not run");
                assertThat(log.said()).anyMatch(line -> line.contains("must run outside the @Idempotent interceptor"));

                CountDownLatch inside = new CountDownLatch(1);
                CountDownLatch leave = new CountDownLatch(1);
                application.bean(Steps.class).on(order, () -> {
                    inside.countDown();
                    leave.await();
                });
                AtomicReference<Future<?>> begun = new AtomicReference<>();
                LaterInterceptor.executor = method -> {
                    begun.set(other.begins(method));
                    assertThatCode(inside::await).doesNotThrowAnyException();
                };
                desk.payInTheBackground(order);
                leave.countDown();
                begun.get().get(30, TimeUnit.SECONDS);
                assertThat(log.said()).anyMatch(line -> line.contains("so a retry can run it again"));
            }
        });
    }

    /** What the method wrote cannot be undone alone. */
    @Test
    void fallbackWithinACallersTransaction_letsItNotCommit() throws Exception {
        at(BY_DEFAULT, (application, desk, watch) -> {
            UserTransaction outer = com.arjuna.ats.jta.UserTransaction.userTransaction();
            fail(application, order);
            outer.begin();
            assertThatThrownBy(() -> desk.pay(order)).isInstanceOf(TransactionLostException.class);
            assertThatThrownBy(outer::commit).isInstanceOf(RollbackException.class);
            application.bean(Steps.class).clear(order);

            outer.begin();
            assertThat(desk.payLeniently("closed " + order)).isEqualTo("closed today");
            assertThat(desk.pay(order)).isEqualTo("paid");
            outer.commit();
            assertThat(rows(application, order)).isOne();
        });
    }

    @Test
    void fallbackOfAStage_isNoSuccess() throws Exception {
        at(BY_DEFAULT, (application, desk, watch) -> {
            CompletionStage<String> failed = CompletableFuture.failedFuture(new IllegalStateException("away"));
            assertThat(soon(desk.payLater(order, failed))).isEqualTo("try again later");
            assertThat(soon(desk.payLater(order, CompletableFuture.completedFuture("paid"))))
                    .isEqualTo("paid");
            assertThat(soon(desk.payLater(order, failed))).isEqualTo("paid");
        });
    }

    private static String soon(CompletionStage<String> stage) throws Exception {
        return stage.toCompletableFuture().get(240, TimeUnit.SECONDS);
    }
}
