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
 * Checks the responses of a transactional resource method, whether it is idempotent or not. An idempotent call in its transaction
 * can then return an error status and roll back, because the client cannot get a success in place of that status.
 */
final class RollbackFilters {
    /** Holds the check, since the request scope is gone if another thread responds. */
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

    /** It runs before the filters that can move a request to another thread. */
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

    /** It runs before all other response filters. The runtime maps its exception like one of the method. */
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
