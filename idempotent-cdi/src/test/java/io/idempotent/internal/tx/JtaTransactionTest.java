// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tx;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.internal.protocol.Transaction;
import io.idempotent.internal.protocol.Transaction.End;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.OtherThread;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class JtaTransactionTest {
    private static JtaServer server;
    private static Supplier<Optional<Transaction>> transactions;
    private final List<End> ends = new ArrayList<>();

    @BeforeAll
    static void start() {
        server = JtaServer.start();
        transactions = JtaTransaction.in(server.registry());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void withoutATransaction_thereIsNone() {
        assertThat(transactions.get()).isEmpty();
    }

    @Test
    void commit_isReported() throws Exception {
        server.inTransaction(() -> {
            Transaction unit = transactions.get().orElseThrow();
            assertThat(unit.isActive()).isTrue();
            unit.onEnd(ends::add);
            assertThat(ends).isEmpty();
        });
        assertThat(ends).containsExactly(End.COMMITTED);
    }

    @Test
    void rollback_isReported() throws Exception {
        server.inTransactionThatRollsBack(() -> transactions.get().orElseThrow().onEnd(ends::add));
        assertThat(ends).containsExactly(End.ROLLED_BACK);
    }

    @Test
    void aReceiverThatThrows_disturbsNobody() throws Exception {
        quietly(
                "io.idempotent.internal.store.sql",
                () -> server.inTransaction(() -> {
                    transactions.get().orElseThrow().onEnd(end -> {
                        throw new IllegalStateException("a defect of the receiver");
                    });
                    transactions.get().orElseThrow().onEnd(ends::add);
                }));
        assertThat(ends).containsExactly(End.COMMITTED);
    }

    @Test
    void rollbackOnly_isSeen_andPreventsTheCommit() throws Exception {
        server.userTransaction().begin();
        Transaction unit = transactions.get().orElseThrow();
        unit.onEnd(ends::add);
        unit.setRollbackOnly();

        assertThat(unit.isActive()).isFalse();
        assertThat(transactions.get().orElseThrow().isActive()).isFalse();
        assertThatThrownBy(() -> server.userTransaction().commit()).isInstanceOf(RollbackException.class);
        assertThat(ends).containsExactly(End.ROLLED_BACK);
    }

    @Test
    void aReceiverInATransactionThatCanOnlyRollBack_isReportedOnce() throws Exception {
        server.inTransactionThatRollsBack(() -> {
            Transaction unit = transactions.get().orElseThrow();
            unit.setRollbackOnly();
            unit.onEnd(ends::add);
        });
        assertThat(ends).hasSize(1).doesNotContain(End.COMMITTED);
    }

    @Test
    void fromAnotherTransactionOrThread_itIsNotSeen() throws Exception {
        server.userTransaction().begin();
        Transaction outer = transactions.get().orElseThrow();
        outer.put("key", "value");
        jakarta.transaction.Transaction suspended = server.transactionManager().suspend();

        assertThat(outer.isActive()).isFalse();
        server.inTransaction(() -> {
            assertThat(outer.isActive()).isFalse();
            assertThat(outer.get("key")).isEmpty();
            outer.setRollbackOnly();
            outer.onEnd(ends::add);
        });
        assertThat(ends).containsExactly(End.UNKNOWN);

        server.transactionManager().resume(suspended);
        try (OtherThread other = new OtherThread()) {
            assertThat(other.does(outer::isActive)).isFalse();
        }
        assertThat(outer.isActive()).isTrue();
        assertThat(outer.get("key")).contains("value");
        assertThat(outer.get("other")).isEmpty();
        server.userTransaction().commit();
        assertThat(outer.isActive()).isFalse();
    }

    /** WildFly's registry is a bean. It fails in one way after an undeployment, and in another after a redeployment. */
    @ParameterizedTest
    @ValueSource(classes = {IllegalStateException.class, ContextNotActiveException.class})
    void stepsBeforeTheCommit_run_afterTheRegistryWasUndeployed(Class<? extends RuntimeException> failure)
            throws Exception {
        AtomicBoolean isUndeployed = new AtomicBoolean();
        TransactionSynchronizationRegistry bean = (TransactionSynchronizationRegistry) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {TransactionSynchronizationRegistry.class},
                (proxy, method, arguments) -> {
                    if (isUndeployed.get()) {
                        throw failure.getConstructor().newInstance();
                    }
                    return method.invoke(server.registry(), arguments);
                });
        List<String> steps = new ArrayList<>();
        server.inTransaction(() -> {
            Transaction unit = JtaTransaction.in(bean).get().orElseThrow();
            unit.beforeCommit(() -> steps.add("before"));
            unit.lastBeforeCommit(() -> steps.add("last"));
            unit.onEnd(ends::add);
            isUndeployed.set(true);
        });

        assertThat(steps).containsExactlyInAnyOrder("before", "last");
        assertThat(ends).containsExactly(End.COMMITTED);
    }

    @Test
    void aTimeout_isReportedOnTheReapersThread() throws Exception {
        quietly("com.arjuna", this::timeOut);
    }

    private void timeOut() throws Exception {
        BlockingQueue<End> told = new LinkedBlockingQueue<>();
        BlockingQueue<Thread> by = new LinkedBlockingQueue<>();
        server.userTransaction().begin();
        try {
            Transaction unit = transactions.get().orElseThrow();
            unit.onEnd(end -> {
                by.add(Thread.currentThread());
                told.add(end);
            });

            JtaServer.timeOutSoon();
            assertThat(told.poll(240, TimeUnit.SECONDS)).isEqualTo(End.ROLLED_BACK);
            assertThat(by.take()).isNotEqualTo(Thread.currentThread());
            assertThat(unit.isActive()).isFalse();
            assertThat(transactions.get()).isPresent();
            unit.setRollbackOnly();
        } finally {
            server.userTransaction().rollback();
        }
        assertThat(told).isEmpty();
    }

    /** Runs an action that is expected to log a failure, with that logger switched off. */
    private static void quietly(String logger, JtaServer.Action action) throws Exception {
        Logger complaining = Logger.getLogger(logger);
        complaining.setLevel(Level.OFF);
        try {
            action.run();
        } finally {
            complaining.setLevel(null);
        }
    }
}
