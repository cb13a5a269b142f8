// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package store;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;

import io.idempotent.jaxrs.RepeatableProvider;

/**
 * Implements {@link RetryConflicts}. It runs inside {@code @Idempotent} (160) and outside {@code @Transactional} (200),
 * so each try has its own transaction, and the key stays locked between the tries. It changes no result, so a replay
 * after a crash need not pass it.
 */
@Interceptor
@RetryConflicts
@RepeatableProvider
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 180)
public class RetryConflictsInterceptor {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final long LONGEST_PAUSE_MILLIS = 100;

    private final MongoTransactions transactions;

    @Inject
    RetryConflictsInterceptor(MongoTransactions transactions) {
        this.transactions = transactions;
    }

    @AroundInvoke
    Object retry(InvocationContext call) throws Exception {
        if (transactions.isInTransaction()) {
            // A conflict also undoes the caller's writes, so only the caller can try again.
            return call.proceed();
        }
        long begin = System.nanoTime();
        for (int tries = 1; ; tries++) {
            try {
                return call.proceed();
            } catch (RuntimeException failure) {
                if (!MongoTransactions.isWriteConflict(failure) || System.nanoTime() - begin > LIMIT.toNanos()) {
                    throw failure;
                }
                // The pause is random, so that the same transactions do not meet again.
                Thread.sleep(ThreadLocalRandom.current().nextLong(Math.min(10L * tries, LONGEST_PAUSE_MILLIS)));
            }
        }
    }
}
