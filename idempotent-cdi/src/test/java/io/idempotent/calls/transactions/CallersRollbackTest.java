// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;

import io.idempotent.BatchItemException;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.KeyedCall;
import io.idempotent.Recovery;
import io.idempotent.TransactionLostException;
import io.idempotent.calls.Ledger;
import io.idempotent.testing.Application;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.TestDatabase;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A caller whose transaction the library marks for rollback must not return a success, even if it expects a failure. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // JUnit sets the fields.
class CallersRollbackTest {
    private static String url;
    private static Application application;

    private final Shop shop = application.bean(Shop.class);
    private final Desk desk = application.bean(Desk.class);
    private final Ledger ledger = application.bean(Ledger.class);
    private final String order = UUID.randomUUID().toString();
    private final IOException declined = new IOException("declined");

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface Lenient {}

    /** Returns a result in the place of a method that has failed. */
    @Lenient
    @Interceptor
    @Priority(Interceptor.Priority.APPLICATION)
    static class Fallback {
        @AroundInvoke
        Object fallBack(InvocationContext invocation) throws Exception {
            try {
                return invocation.proceed();
            } catch (IOException failure) {
                return "sorry";
            }
        }
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface Diverted {}

    /** Runs the method's work itself, after the key is claimed and before the commit point is reached. */
    @Diverted
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE + 170)
    static class Diversion {
        @AroundInvoke
        Object divert(InvocationContext invocation) throws Exception {
            return ((Callable<?>) invocation.getParameters()[1]).call();
        }
    }

    @ApplicationScoped
    static class Shop {
        @Transactional
        String inTransaction(Callable<String> work) throws Exception {
            return work.call();
        }
    }

    @ApplicationScoped
    static class Desk {
        @Transactional
        @Idempotent(
                name = "plain",
                key = "#{order}",
                payload = {})
        String plain(String order, Callable<String> work) throws Exception {
            return work.call();
        }

        @Transactional(dontRollbackOn = {IOException.class, IllegalStateException.class})
        @Idempotent(
                name = "declared",
                key = "#{order}",
                payload = {})
        String declared(String order, Callable<String> work) throws Exception {
            return work.call();
        }

        @Transactional(rollbackOn = IOException.class)
        @Idempotent(
                name = "rolling-back",
                key = "#{order}",
                payload = {})
        String rollingBack(String order, Callable<String> work) throws Exception {
            return work.call();
        }

        @Idempotent(
                name = "mail",
                key = "#{order}",
                payload = {},
                recovery = Recovery.RETRY)
        String mail(String order, Callable<String> work) throws Exception {
            return work.call();
        }

        @Lenient
        @Transactional
        @Idempotent(
                name = "lenient",
                key = "#{order}",
                payload = {})
        String lenient(String order, Callable<String> work) throws Exception {
            return work.call();
        }

        @Diverted
        @Transactional
        @Idempotent(
                name = "diverted",
                key = "#{order}",
                payload = {})
        String diverted(String order, Callable<String> work) throws Exception {
            return work.call();
        }

        @Transactional
        @Idempotent(
                name = "staged",
                key = "#{order}",
                payload = {},
                recovery = Recovery.RETRY)
        CompletionStage<String> staged(String order, Callable<CompletionStage<String>> work) throws Exception {
            return work.call();
        }
    }

    @BeforeAll
    static void start() {
        url = TestDatabase.POSTGRESQL.newUrl();
        application = Application.start(
                TestDatabase.POSTGRESQL,
                JtaServer.pool(url, 4),
                Map.of("idempotent.datasource", "default"),
                Shop.class,
                Desk.class,
                Fallback.class,
                Diversion.class,
                Ledger.class);
        application.execute(Ledger.table(TestDatabase.POSTGRESQL));
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sessionThatEndsBeforeTheMethodThrows_failsTheCaller_andTheRetryRuns(boolean isDeclared) throws Exception {
        Callable<String> work = () -> {
            endSession(application.number("SELECT pg_backend_pid()"));
            throw declined;
        };

        KeyedCall.Action call = isDeclared ? () -> desk.declared(order, work) : () -> desk.plain(order, work);

        assertThatThrownBy(() -> orderAndCatch(call)).hasStackTraceContaining("could not be recorded");

        assertThat(ledger.rows(order)).isZero();
        assertThat(isDeclared ? desk.declared(order, () -> "paid") : desk.plain(order, () -> "paid"))
                .isEqualTo("paid");
    }

    @Test
    void notDoneAndAnExceptionThatWouldCommit_failsTheCaller() throws Exception {
        IllegalStateException unchecked = new IllegalStateException("declined");

        assertCallerFails(() -> desk.plain(order, () -> giveUp(declined))).hasCause(declined);
        assertCallerFails(() -> desk.declared(order, () -> giveUp(declined))).hasCause(declined);
        assertCallerFails(() -> desk.declared(order, () -> giveUp(unchecked))).hasCause(unchecked);
        assertCallerFails(() -> desk.mail(order, () -> giveUp(unchecked))).hasCause(unchecked);
    }

    @Test
    void notDoneAndAnExceptionThatRollsBackAnyway_passesTheException() {
        IllegalStateException unchecked = new IllegalStateException("declined");

        assertThatThrownBy(() -> shop.inTransaction(() -> desk.plain(order, () -> giveUp(unchecked))))
                .isSameAs(unchecked);
        assertThatThrownBy(() -> shop.inTransaction(() -> desk.rollingBack(order, () -> giveUp(declined))))
                .isSameAs(declined);
    }

    @Test
    void notDoneInAnAsynchronousMethodThatFails_failsTheCaller() throws Exception {
        assertCallerFails(() -> await(desk.staged(order + "thrown", () -> giveUp(declined))))
                .hasCause(declined);
        assertCallerFails(() -> await(desk.staged(order + "failed", () -> {
                    application.bean(IdempotencyContext.class).markNotDone();
                    return CompletableFuture.failedFuture(declined);
                })))
                .hasCause(declined);
    }

    @Test
    void fallback_failsTheCaller_andPassesInATransactionOfItsOwn() throws Exception {
        Callable<String> decline = () -> {
            throw declined;
        };

        assertCallerFails(() -> desk.lenient(order, decline)).hasMessageContaining("REQUIRES_NEW");
        assertThat(desk.lenient(order, decline)).isEqualTo("sorry");
    }

    @Test
    void claimThatCannotBeWithdrawn_failsTheCaller() throws Exception {
        assertCallerFails(() -> desk.diverted(order, () -> {
                    application.execute("DELETE FROM idempotency_reservation WHERE operation = 'diverted'");
                    throw declined;
                }))
                .hasCause(declined);
    }

    @Test
    void checkedExceptionOfABatch_failsTheCaller_unlessRollbackOnListsIt() throws Exception {
        Idempotency idempotency = application.bean(Idempotency.class);
        IdempotentOperation<Void> listing =
                idempotency.operation("listing").rollbackOn(IOException.class).build();

        assertCallerFails(() -> failBatch(idempotency.operation("batch").build()))
                .hasCause(declined)
                .matches(lost -> lost.getSuppressed()[0] instanceof BatchItemException);
        assertThatThrownBy(() -> shop.inTransaction(() -> failBatch(listing))).isSameAs(declined);
    }

    private String failBatch(IdempotentOperation<Void> operation) throws Exception {
        return operation
                .runBatch(List.of(order), operation::key, item -> {
                    throw declined;
                })
                .toString();
    }

    private AbstractThrowableAssert<?, ?> assertCallerFails(KeyedCall.Action call) throws Exception {
        AbstractThrowableAssert<?, ?> failure =
                assertThatThrownBy(() -> orderAndCatch(call)).isInstanceOf(TransactionLostException.class);
        assertThat(ledger.rows(order)).isZero();
        return failure;
    }

    /** The caller writes its order, and returns a success also if the call is declined. */
    private void orderAndCatch(KeyedCall.Action call) throws Exception {
        shop.inTransaction(() -> {
            ledger.add(order);
            try {
                call.run();
                return "ordered";
            } catch (IOException | IllegalStateException expected) {
                return "ordered without a bonus";
            }
        });
    }

    private static <T> T giveUp(Exception failure) throws Exception {
        application.bean(IdempotencyContext.class).markNotDone();
        throw failure;
    }

    private static void await(CompletionStage<String> stage) throws Exception {
        try {
            stage.toCompletableFuture().get();
        } catch (ExecutionException failed) {
            throw (Exception) failed.getCause();
        }
    }

    private static void endSession(long process) throws Exception {
        try (Connection other = DriverManager.getConnection(url);
                Statement statement = other.createStatement()) {
            statement.execute("SELECT pg_terminate_backend(" + process + ", 60000)");
        }
    }
}
