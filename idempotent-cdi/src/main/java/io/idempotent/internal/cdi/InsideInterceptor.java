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
 * Records the outcome of a call in the method's transaction, just before the commit. This interceptor runs inside
 * {@code @Transactional} (PLATFORM_BEFORE + 200) and outside {@code @Retry}.
 */
@Idempotent
@Interceptor
@Priority(InsideInterceptor.PRIORITY)
public class InsideInterceptor implements Serializable {
    private static final long serialVersionUID = 1L;

    static final int PRIORITY = Interceptor.Priority.PLATFORM_BEFORE + 210;

    /** Intercepts the timeout methods of EJB timers in the same way as {@link #intercept}. */
    @AroundTimeout
    @Nullable
    Object interceptTimeout(InvocationContext invocation) throws Exception {
        return intercept(invocation);
    }

    @AroundInvoke
    @Nullable
    Object intercept(InvocationContext invocation) throws Exception {
        return InvocationState.of(invocation).inside(invocation);
    }
}
