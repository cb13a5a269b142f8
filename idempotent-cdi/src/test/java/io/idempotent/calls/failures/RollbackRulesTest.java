// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.failures;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;

import io.idempotent.Durability;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyException;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.KeyedCall;
import io.idempotent.OperationBuilder;
import io.idempotent.Recovery;
import io.idempotent.Refusal;
import io.idempotent.TransactionBoundary;
import io.idempotent.calls.Ledger;
import io.idempotent.testing.Application;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/** What the library adds to the container's rules: the builder's lists, and errors. */
class RollbackRulesTest {
    private static Application application;

    private final String order = UUID.randomUUID().toString();
    private final Ledger ledger = application.bean(Ledger.class);
    private final Desk desk = application.bean(Desk.class);

    /** Hides an error from the container, which then commits as those of Payara and GlassFish do. */
    @Interceptor
    @CommitsErrors
    @Priority(Interceptor.Priority.PLATFORM_BEFORE + 205)
    static class Committing {
        @AroundInvoke
        Object around(InvocationContext call) throws Exception {
            try {
                return call.proceed();
            } catch (LinkageError error) {
                throw new Exception(error);
            }
        }
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface CommitsErrors {}

    @ApplicationScoped
    static class Desk {
        @CommitsErrors
        @Transactional
        @Idempotent(
                key = "#{order}",
                payload = {})
        void pay(String order, KeyedCall.Action work) throws Exception {
            work.run();
        }

        @CommitsErrors
        @Transactional(dontRollbackOn = LinkageError.class)
        @Idempotent(
                key = "#{order}",
                payload = {})
        void payAnyway(String order, KeyedCall.Action work) throws Exception {
            work.run();
        }
    }

    @ApplicationScoped
    static class Caller {
        @Transactional
        Throwable catching(KeyedCall.Action work) {
            return catchThrowable(work::run);
        }
    }

    @BeforeAll
    static void start() {
        application = Application.start(
                Map.of("idempotent.datasource", "default", "idempotent.suppress-checks", "*:170"),
                Desk.class,
                Caller.class,
                Committing.class,
                Ledger.class);
        application.execute(Ledger.table(application.database()));
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    private Throwable thrown(boolean joined, KeyedCall.Action call) {
        return joined ? application.bean(Caller.class).catching(call) : catchThrowable(call::run);
    }

    private OperationBuilder<Void> builder() {
        return application.bean(Idempotency.class).operation(order);
    }

    @ParameterizedTest
    @CsvSource({
        "REQUIRED, DURABLE, false",
        "REQUIRED, CLAIMED, false",
        "REQUIRED, DURABLE, true",
        "REQUIRES_NEW, DURABLE, true",
        "CALLERS, DURABLE, true"
    })
    void builder_rollsBackAndCommitsWhatItLists(TransactionBoundary boundary, Durability durability, boolean joined)
            throws Exception {
        KeyedCall<Void> call = builder()
                .transaction(boundary)
                .durability(durability)
                .recovery(Recovery.RETRY)
                .rollbackOn(Exception.class)
                .dontRollbackOn(IllegalStateException.class)
                .build()
                .key(order);
        Exception rollingBack = new Exception("no stock");
        Exception committing = new IllegalStateException("declined");

        assertThat(thrown(
                        joined,
                        () -> call.run(() -> {
                            ledger.add(order);
                            throw rollingBack;
                        })))
                .isSameAs(rollingBack);
        assertThat(ledger.rows(order)).isZero();

        assertThat(thrown(
                        joined,
                        () -> call.run(() -> {
                            ledger.add(order);
                            throw committing;
                        })))
                .isSameAs(committing);
        assertThat(thrown(joined, () -> call.run(() -> ledger.add(order))))
                .isInstanceOfSatisfying(
                        IdempotencyException.class,
                        retry -> assertThat(retry.refusal()).isEqualTo(Refusal.FAILED));
        assertThat(ledger.rows(order)).isOne();
    }

    @Test
    void builder_rejectsOtherRulesUnderOneName_andABatchThatCouldCommitAFailure() {
        IdempotentOperation<Void> pay =
                builder().dontRollbackOn(Exception.class).build();

        assertThatThrownBy(builder()::build).hasMessageContaining("IDEMPOTENT-109");
        assertThatThrownBy(() -> pay.runBatch(List.of(order), pay::key, ledger::add))
                .hasMessageContaining("rules out dontRollbackOn");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void error_rollsBack_unlessListed(boolean joined) throws Exception {
        KeyedCall.Action failing = () -> {
            ledger.add(order);
            throw new NoClassDefFoundError();
        };

        assertThat(thrown(joined, () -> desk.pay(order, failing))).hasCauseInstanceOf(LinkageError.class);
        assertThat(ledger.rows(order)).isZero();
        desk.pay(order, () -> ledger.add(order));
        assertThat(ledger.rows(order)).isOne();

        assertThat(thrown(joined, () -> desk.payAnyway(order, failing))).hasCauseInstanceOf(LinkageError.class);
        assertThat(ledger.rows(order)).isEqualTo(2);
    }
}
