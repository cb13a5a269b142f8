// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.io.Serializable;
import java.util.Optional;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;

import io.idempotent.internal.cdi.request.RollbackCheck;
import io.idempotent.internal.check.TransactionalResource;
import org.jspecify.annotations.Nullable;

/**
 * Passes the invocation of a transactional resource method to the request's {@link RollbackCheck}. It runs directly inside
 * {@code @Transactional} (PLATFORM_BEFORE + 200), and does nothing without the HTTP jar.
 */
@TransactionalResource
@Interceptor
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 201)
public class ResourceInterceptor implements Serializable {
    private static final long serialVersionUID = 1L;

    private final HttpBridge requests;

    /**
     * Creates the interceptor. Only the container calls this constructor.
     *
     * @param requests finds the check of the current request; a client proxy, which is serializable
     */
    @Inject
    public ResourceInterceptor(HttpBridge requests) {
        this.requests = requests;
    }

    @AroundInvoke
    @Nullable
    Object intercept(InvocationContext invocation) throws Exception {
        Optional<RollbackCheck> check = requests.rollbackCheck();
        return check.isPresent() ? check.get().observe(invocation) : invocation.proceed();
    }
}
