// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.interceptors;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.WhenSucceeded;
import io.idempotent.testing.Application;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A lock covers all tries of an application's interceptor between the library and {@code @Transactional}. */
class RetriedLockTest {
    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface RetriedOnce {}

    /** The name resembles those of the servers' own interceptors for transactions. */
    @RetriedOnce
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE + 180)
    static class TransactionRetry {
        @AroundInvoke
        Object retry(InvocationContext invocation) throws Exception {
            try {
                return invocation.proceed();
            } catch (IllegalStateException failed) {
                return invocation.proceed();
            }
        }
    }

    @ApplicationScoped
    static class Inventory {
        @RetriedOnce
        @Transactional
        @Idempotent(name = "count", key = "#{shelf}", whenSucceeded = WhenSucceeded.RUN_AGAIN)
        public int count(String shelf, AtomicInteger tries) {
            if (tries.incrementAndGet() == 1) {
                throw new IllegalStateException("The first try fails as planned");
            }
            return tries.get();
        }
    }

    @Test
    void secondTry_runsUnderTheSameLock() {
        try (Application application = Application.start(
                Map.of("idempotent.datasource", "default"), Inventory.class, TransactionRetry.class)) {
            assertThat(application.bean(Inventory.class).count("tea", new AtomicInteger()))
                    .isEqualTo(2);
        }
    }
}
