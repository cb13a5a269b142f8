// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import jakarta.annotation.Priority;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.core.Response;

import io.idempotent.internal.cdi.HttpBridge;
import io.idempotent.jaxrs.internal.provider.LeavesEntity;
import io.idempotent.jaxrs.internal.replay.Resource;
import io.idempotent.jaxrs.internal.replay.ResponsePipeline;

/**
 * Prevents a transactional resource method from responding with a success although an idempotent call inside it has
 * rolled the transaction back. This applies whether or not the resource method is idempotent itself. Because these
 * filters catch that case, the inner call may return an error status instead of throwing an exception.
 */
final class RollbackFilters {
    /**
     * The name of the request property that holds the rollback check, a task that throws if an idempotent call has
     * rolled the request's transaction back. A request-scoped bean cannot hold the task, because the request scope is
     * not active if another thread responds.
     */
    private static final String PROPERTY = "io.idempotent.jaxrs.rollback-check";

    private RollbackFilters() {}

    static void register(Resource resource, HttpBridge bridge, FeatureContext context) {
        if (bridge.isTransactional(resource.method(), resource.type())
                && !context.getConfiguration().isRegistered(BeforeMethod.class)) {
            context.register(new BeforeMethod(resource, bridge));
            context.register(new AfterMethod());
        }
    }

    /**
     * Starts to track the idempotent calls in the request's transaction, so that {@link AfterMethod} can detect a
     * rollback. This filter runs before the filters that can move a request to another thread.
     */
    @Priority(ResponsePipeline.INNERMOST - 2)
    private static final class BeforeMethod implements ContainerRequestFilter {
        private final Resource resource;
        private final HttpBridge bridge;

        BeforeMethod(Resource resource, HttpBridge bridge) {
            this.resource = resource;
            this.bridge = bridge;
        }

        @Override
        public void filter(ContainerRequestContext request) {
            request.setProperty(PROPERTY, bridge.watchTransaction(resource.method()));
        }
    }

    /**
     * Fails a response with a status below 400 if an idempotent call has rolled the method's transaction back. This
     * filter runs before all other response filters. The runtime maps its exception like an exception of the resource
     * method.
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
