// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.io.Serializable;

import jakarta.annotation.Priority;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.AroundTimeout;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;

import io.idempotent.Idempotent;
import org.jspecify.annotations.Nullable;

/**
 * Records whether the application's method itself ran, and whether it returned. A result that an interceptor such as
 * {@code @Fallback} returns in the method's place is not a success. So this interceptor runs after all others.
 */
@Idempotent
@Interceptor
@Priority(MethodInterceptor.PRIORITY)
public class MethodInterceptor implements Serializable {
    private static final long serialVersionUID = 1L;

    static final int PRIORITY = Integer.MAX_VALUE;

    /** Intercepts the timeout methods of EJB timers in the same way as {@link #intercept}. */
    @AroundTimeout
    @Nullable
    Object interceptTimeout(InvocationContext invocation) throws Exception {
        return intercept(invocation);
    }

    @AroundInvoke
    @Nullable
    Object intercept(InvocationContext invocation) throws Exception {
        return InvocationState.of(invocation).atMethod(invocation);
    }
}
