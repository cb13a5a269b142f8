// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.interceptors;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.TransactionLostException;
import io.idempotent.calls.EventRecorder;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.Steps;
import io.idempotent.testing.Application;
import io.idempotent.testing.LogBook;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** {@code @Retry} in other places than its own: what the documentation says of {@code mp.fault.tolerance.interceptor.priority}. */
@Tag("slow")
class FaultTolerancePlaceTest {
    private static final int TRANSACTIONAL = 200;
    private static final String ORDER = UUID.randomUUID().toString();

    /** What is played in an application whose Fault Tolerance has a priority. */
    private interface Play {
        void on(Application application) throws Exception;
    }

    private static void at(int priority, Play play) throws Exception {
        try (Application application = Application.startWithFaultTolerance(
                Map.of(
                        "idempotent.suppress-checks",
                        priority < TRANSACTIONAL ? "*:378,*:379" : "*:363,*:378,*:379",
                        "idempotent.datasource",
                        "default",
                        "mp.fault.tolerance.interceptor.priority",
                        Integer.toString(priority)),
                Retried.class,
                Ledger.class,
                Steps.class,
                EventRecorder.class)) {
            application.execute(Ledger.table(application.database()));
            application.bean(EventRecorder.class).forget();
            play.on(application);
        }
    }

    private static long rows(Application application) throws Exception {
        return application.bean(Ledger.class).rows(ORDER);
    }

    private static List<String> ofFailedTries(LogBook log) {
        return log.warnings().stream()
                .filter(warning -> warning.endsWith("mp.fault.tolerance.interceptor.priority=180"))
                .toList();
    }

    @Test
    void withinTheCommitPoint_whereItIsByDefault_allTriesShareOneTransaction() throws Exception {
        at(4010, application -> {
            Retried desk = application.bean(Retried.class);
            assertThat(desk.retriedAfterWriting(ORDER, 3)).isEqualTo("done");

            assertThat(application.bean(EventRecorder.class).outcomes()).containsExactly(Outcome.EXECUTED);
            assertThat(rows(application))
                    .as("what failed tries wrote commits, too")
                    .isEqualTo(4);
        });
    }

    @Test
    void betweenTheAttemptAndTheTransaction_eachTryHasATransactionOfItsOwn_inOneAttempt() throws Exception {
        at(180, application -> {
            Retried desk = application.bean(Retried.class);
            try (LogBook log = LogBook.open()) {
                assertThat(desk.retriedAfterWriting(ORDER, 3)).isEqualTo("done");
                assertThat(desk.retriedAfterWriting(ORDER, 0)).isEqualTo("done");

                assertThat(ofFailedTries(log)).isEmpty();
            }

            assertThat(application.bean(EventRecorder.class).outcomes())
                    .containsExactly(Outcome.EXECUTED, Outcome.REPLAYED);
            assertThat(rows(application)).isOne();
        });
    }

    @Test
    void betweenTheAttemptAndTheTransaction_aLockIsHeldForAllTries() throws Exception {
        at(180, application -> {
            assertThat(application.bean(Retried.class).retriedUnderALock(ORDER)).isEqualTo("done");

            assertThat(application.bean(EventRecorder.class).outcomes()).containsExactly(Outcome.EXECUTED);
            assertThat(rows(application)).isOne();
        });
    }

    @Test
    void aroundTheAttempt_eachTryIsAnAttempt() throws Exception {
        at(50, application -> {
            Retried desk = application.bean(Retried.class);
            assertThat(desk.retriedAfterWriting(ORDER, 3)).isEqualTo("done");

            assertThat(application.bean(EventRecorder.class).outcomes())
                    .containsExactly(Outcome.FREED, Outcome.FREED, Outcome.FREED, Outcome.EXECUTED);
            assertThat(rows(application)).isOne();
        });
    }

    @Test
    @Tag("slow")
    void tryThatSucceedsBesideOneThatTimedOut_isTheResultOfTheAttempt() throws Exception {
        at(
                4010,
                application -> besideAFirstTry(application, desk -> {
                    assertThat(desk.call()).isEqualTo("done");

                    assertThat(application.bean(EventRecorder.class).outcomes()).containsExactly(Outcome.EXECUTED);
                    assertThat(desk.call()).isEqualTo("done");
                }));
    }

    @Test
    @Tag("slow")
    void aroundTheAttempt_noTryRunsBesideOneThatTimedOut() throws Exception {
        at(
                50,
                application -> besideAFirstTry(application, desk -> {
                    // Rejected as in progress. On a busy machine a try can also time out on its way.
                    assertThatThrownBy(desk::call).isInstanceOf(ExecutionException.class);

                    assertThat(application.bean(Retried.class).tries()).isLessThanOrEqualTo(1);
                }));
    }

    /** Plays with an asynchronous call whose first try does not end meanwhile. */
    private static void besideAFirstTry(Application application, ThrowingConsumer<Callable<String>> play) {
        Semaphore firstMayEnd = new Semaphore(0);
        try {
            play.accept(() -> application
                    .bean(Retried.class)
                    .overtaken(ORDER, firstMayEnd)
                    .toCompletableFuture()
                    .get(240, TimeUnit.SECONDS));
        } finally {
            firstMayEnd.release();
        }
    }

    @Test
    void betweenTheTransactionAndTheCommitPoint_noSecondTryCanCommit() throws Exception {
        at(205, application -> {
            Retried desk = application.bean(Retried.class);
            assertThatThrownBy(() -> desk.retriedAfterWriting(ORDER, 1)).isInstanceOf(TransactionLostException.class);

            assertThat(application.bean(EventRecorder.class).outcomes()).containsExactly(Outcome.FREED);
            assertThat(rows(application)).isZero();
        });
    }
}
