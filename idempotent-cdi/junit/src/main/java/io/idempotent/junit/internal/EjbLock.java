// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;

import jakarta.ejb.AccessTimeout;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.ConcurrentAccessTimeoutException;
import jakarta.ejb.IllegalLoopbackException;
import jakarta.ejb.Lock;
import jakarta.ejb.LockType;

import org.jspecify.annotations.Nullable;

/** The lock with which a server serializes the calls of a singleton or a stateful bean. */
final class EjbLock {
    /** Each server has its own default. This one ends a deadlock, and is long enough for a busy machine. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

    private final ReentrantReadWriteLock locks = new ReentrantReadWriteLock();

    @Nullable
    Object runLocked(SessionBean bean, Method method, Callable<@Nullable Object> call) throws Exception {
        if (!needsLock(bean)) {
            return call.call();
        }
        boolean isShared = bean.isSingleton()
                && bean.find(Lock.class, method)
                        .filter(lock -> lock.value() == LockType.READ)
                        .isPresent();
        if (!isShared && locks.getReadHoldCount() > 0 && !locks.isWriteLockedByCurrentThread()) {
            throw new IllegalLoopbackException(method + " needs the write lock, but its caller has the read lock");
        }
        var lock = isShared ? locks.readLock() : locks.writeLock();
        if (!lock.tryLock(findTimeoutNanos(bean, method), TimeUnit.NANOSECONDS)) {
            throw new ConcurrentAccessTimeoutException("Another call holds the lock that " + method + " needs");
        }
        try {
            return call.call();
        } finally {
            lock.unlock();
        }
    }

    private static boolean needsLock(SessionBean bean) {
        boolean locksItself = bean.find(ConcurrencyManagement.class)
                .filter(management -> management.value() == ConcurrencyManagementType.BEAN)
                .isPresent();
        return bean.isStateful() || (bean.isSingleton() && !locksItself);
    }

    private static long findTimeoutNanos(SessionBean bean, Method method) {
        return bean.find(AccessTimeout.class, method)
                .map(timeout ->
                        timeout.value() < 0 ? Long.MAX_VALUE : timeout.unit().toNanos(timeout.value()))
                .orElse(DEFAULT_TIMEOUT.toNanos());
    }
}
