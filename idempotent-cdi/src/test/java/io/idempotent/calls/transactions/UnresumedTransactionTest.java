// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Status;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.Transactional;

import io.idempotent.DocumentNumbers;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyException;
import io.idempotent.IdempotentOperation;
import io.idempotent.TransactionBoundary;
import io.idempotent.calls.Steps;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Payara does not resume the caller's transaction when the commit of a REQUIRES_NEW method fails. */
@Tag("slow")
class UnresumedTransactionTest {
    private static final TransactionManager MANAGER = com.arjuna.ats.jta.TransactionManager.transactionManager();
    private static Application application;

    /** Takes a step at the end of a REQUIRES_NEW method, and resumes only where that does not fail. */
    @Transactional(Transactional.TxType.REQUIRES_NEW)
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE + 199)
    public static class AsPayara {
        @Inject
        Steps steps;

        @AroundInvoke
        Object around(InvocationContext invocation) throws Exception {
            Transaction callers = MANAGER.suspend();
            Object result = invocation.proceed();
            steps.take(Thread.currentThread().getName());
            MANAGER.resume(callers);
            return result;
        }
    }

    @BeforeAll
    static void start() {
        application = Application.start(Map.of("idempotent.datasource", "default"), AsPayara.class, Steps.class);
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    @AfterEach
    void rollBack() throws Exception {
        if (MANAGER.getTransaction() != null) {
            MANAGER.rollback();
        }
    }

    private static void failNextCommit() {
        Steps steps = application.bean(Steps.class);
        String thread = Thread.currentThread().getName();
        steps.on(thread, () -> {
            steps.clear(thread);
            throw new IllegalStateException("The commit failed");
        });
    }

    @Test
    void failedCommitOfTheLibrary_leavesTheCallerInItsTransaction() throws Exception {
        MANAGER.begin();
        failNextCommit();

        assertThatThrownBy(() -> application.bean(DocumentNumbers.class).next("invoices"))
                .isInstanceOf(IdempotencyException.class);
        assertThat(MANAGER.getStatus()).isEqualTo(Status.STATUS_ACTIVE);
    }

    @Test
    void failedCommitOfAnOperation_leavesTheCallerInItsTransaction() throws Exception {
        IdempotentOperation<Void> apart = application
                .bean(Idempotency.class)
                .operation("apart")
                .transaction(TransactionBoundary.REQUIRES_NEW)
                .build();
        MANAGER.begin();

        assertThatThrownBy(() -> apart.key("1").run(UnresumedTransactionTest::failNextCommit))
                .hasMessage("The commit failed");
        assertThat(MANAGER.getStatus()).isEqualTo(Status.STATUS_ACTIVE);
    }

    @Test
    void transactionThatNeverEnds_keepsItsKeyForOneLease() throws Exception {
        IdempotentOperation<Void> outer = application
                .bean(Idempotency.class)
                .operation("outer")
                .lease(Duration.ofSeconds(2))
                .build();
        AtomicReference<Transaction> left = new AtomicReference<>();

        assertThatThrownBy(() -> outer.key("1").run(() -> left.set(MANAGER.suspend())))
                .isInstanceOf(RuntimeException.class);

        Eventually.holds(
                Duration.ofSeconds(30),
                () -> catchThrowable(() -> outer.key("1").run(() -> {})) == null);
        assertThat(left.get().getStatus()).isNotEqualTo(Status.STATUS_ROLLEDBACK);
        MANAGER.resume(left.get());
    }
}
