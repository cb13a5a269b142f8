// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.interceptors;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotency;
import io.idempotent.Idempotent;
import io.idempotent.TransactionBoundary;
import io.idempotent.WhenSucceeded;
import io.idempotent.testing.Application;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A lock covers all tries of an application's interceptor between the library and {@code @Transactional}. */
class RetriedLockTest {
    private static final Map<String, String> SETTINGS = Map.of("idempotent.datasource", "default");

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface RetriedOnce {}

    abstract static class Retry {
        @AroundInvoke
        Object retry(InvocationContext invocation) throws Exception {
            try {
                return invocation.proceed();
            } catch (IllegalStateException failed) {
                return invocation.proceed();
            }
        }
    }

    /** The name resembles those of the servers' own interceptors for transactions. */
    @RetriedOnce
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE + 180)
    static class TransactionRetry extends Retry {}

    /** This interceptor also encloses the transactions that the library begins for a builder's operation. */
    @Transactional
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE + 180)
    static class RetryOfEveryTransaction extends Retry {}

    @ApplicationScoped
    static class Inventory {
        @RetriedOnce
        @Transactional
        @Idempotent(name = "count", key = "#{shelf}", whenSucceeded = WhenSucceeded.RUN_AGAIN)
        public int count(String shelf, AtomicInteger tries) {
            return failOnce(tries);
        }

        @Transactional
        @Idempotent(name = "recount", key = "#{shelf}", whenSucceeded = WhenSucceeded.RUN_AGAIN)
        public int recount(String shelf, AtomicInteger tries) {
            return failOnce(tries);
        }
    }

    /** Adds a binding that reflection does not show. */
    static final class RetryOfRecounts implements Extension {
        void bind(@Observes ProcessAnnotatedType<Inventory> type) {
            type.configureAnnotatedType()
                    .filterMethods(method -> method.getJavaMember().getName().equals("recount"))
                    .forEach(method -> method.add(TransactionRetry.class.getAnnotation(RetriedOnce.class)));
        }
    }

    private static int failOnce(AtomicInteger tries) {
        if (tries.incrementAndGet() == 1) {
            throw new IllegalStateException("The first try fails as planned");
        }
        return tries.get();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void secondTry_runsUnderTheSameLock(boolean isBoundByExtension) {
        try (Application application = Application.start(
                SETTINGS,
                weld -> weld.addExtension(new RetryOfRecounts())
                        .addBeanClasses(Inventory.class, TransactionRetry.class))) {
            Inventory inventory = application.bean(Inventory.class);
            AtomicInteger tries = new AtomicInteger();

            assertThat(isBoundByExtension ? inventory.recount("tea", tries) : inventory.count("tea", tries))
                    .isEqualTo(2);
        }
    }

    @Test
    void secondTryOfABuildersWork_runsUnderTheSameLock() throws Exception {
        try (Application application = Application.start(SETTINGS, RetryOfEveryTransaction.class)) {
            AtomicInteger tries = new AtomicInteger();

            application
                    .bean(Idempotency.class)
                    .operation("count")
                    .whenSucceeded(WhenSucceeded.RUN_AGAIN)
                    .transaction(TransactionBoundary.REQUIRED)
                    .build()
                    .key("tea")
                    .run(() -> failOnce(tries));

            assertThat(tries).hasValue(2);
        }
    }
}
