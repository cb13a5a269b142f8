// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.core.Response;

import io.idempotent.jaxrs.internal.provider.LeavesEntity;
import io.idempotent.jaxrs.internal.replay.Resource;
import io.idempotent.jaxrs.internal.replay.ResponsePipeline;
import io.idempotent.spi.Attempts;

/**
 * Prevents a transactional resource method, idempotent or not, from responding with a success after an idempotent call
 * has rolled its transaction back. Because of this check, such a call can return its error status, and need not throw
 * an exception.
 */
final class RollbackFilters {
    /**
     * The name of the request property that holds the check. A request-scoped bean cannot hold it, because the request
     * scope is not active if another thread responds.
     */
    private static final String PROPERTY = "io.idempotent.jaxrs.rollback-check";

    private RollbackFilters() {}

    static void register(Resource resource, FeatureContext context) {
        Instance<Attempts> attempts;
        try {
            attempts = CDI.current().select(Attempts.class);
        } catch (IllegalStateException noContainer) {
            // A module without CDI can see this jar in an EAR. It makes no idempotent calls.
            return;
        }
        if (attempts.isResolvable()
                && attempts.get().isTransactional(resource.method(), resource.type())
                && !context.getConfiguration().isRegistered(BeforeMethod.class)) {
            context.register(new BeforeMethod(attempts.get()));
            context.register(new AfterMethod());
        }
    }

    /**
     * Starts to collect the request's idempotent calls. It runs before the filters that can move a request to another
     * thread.
     */
    @Priority(ResponsePipeline.INNERMOST - 2)
    private static final class BeforeMethod implements ContainerRequestFilter {
        private final Attempts attempts;

        BeforeMethod(Attempts attempts) {
            this.attempts = attempts;
        }

        @Override
        public void filter(ContainerRequestContext request) {
            request.setProperty(PROPERTY, attempts.watchTransaction());
        }
    }

    /**
     * Runs the check if the status is below 400, before all other response filters. The runtime maps an exception of
     * the check like an exception of the resource method.
     */
    @Priority(ResponsePipeline.INNERMOST + 1)
    @LeavesEntity
    private static final class AfterMethod implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (response.getStatus() < Response.Status.BAD_REQUEST.getStatusCode()
                    && request.getProperty(PROPERTY) instanceof Runnable check) {
                check.run();
            }
        }
    }
}
