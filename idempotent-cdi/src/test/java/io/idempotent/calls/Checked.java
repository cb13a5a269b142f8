// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.concurrent.atomic.AtomicBoolean;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;

/** Calls that something of the application's rejects, between this library's two interceptors. */
@InterceptorBinding
@Retention(RetentionPolicy.RUNTIME)
public @interface Checked {

    /** Rejects the call if the test asks for it. */
    @Checked
    @jakarta.interceptor.Interceptor
    @Priority(jakarta.interceptor.Interceptor.Priority.PLATFORM_BEFORE + 205)
    class Interceptor {
        @Inject
        Door door;

        @AroundInvoke
        Object check(InvocationContext invocation) throws Exception {
            if (door.isClosed()) {
                throw new SecurityException("not allowed");
            }
            return invocation.proceed();
        }
    }

    /** Whether it rejects the call. */
    @ApplicationScoped
    class Door {
        private final AtomicBoolean isClosed = new AtomicBoolean();

        boolean isClosed() {
            return isClosed.get();
        }

        public void close() {
            isClosed.set(true);
        }

        public void open() {
            isClosed.set(false);
        }
    }
}
