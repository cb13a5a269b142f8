// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import jakarta.annotation.Priority;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;

/** Notes when the scheduler has called a job. A busy store can delay the run itself by several ticks. */
@CallTime.Noted
@Interceptor
@Priority(Interceptor.Priority.PLATFORM_BEFORE)
public class CallTime {
    private static final ThreadLocal<Long> MILLIS = new ThreadLocal<>();

    /** Binds the interceptor. */
    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Noted {}

    /** Returns the time of the calling thread's job, as a string of epoch milliseconds. */
    static String millis() {
        return String.valueOf(MILLIS.get());
    }

    @AroundInvoke
    Object note(InvocationContext invocation) throws Exception {
        MILLIS.set(System.currentTimeMillis());
        return invocation.proceed();
    }
}
