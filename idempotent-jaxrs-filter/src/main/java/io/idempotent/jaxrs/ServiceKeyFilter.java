// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.io.IOException;

import jakarta.annotation.Priority;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.FeatureContext;

import io.idempotent.internal.cdi.HttpBridge;
import io.idempotent.jaxrs.internal.platform.EventLoopRequest;
import io.idempotent.jaxrs.internal.provider.LeavesEntity;
import io.idempotent.jaxrs.internal.replay.Resource;
import io.idempotent.jaxrs.internal.replay.ResponsePipeline;
import io.idempotent.jaxrs.internal.request.ComparisonCheck;
import io.idempotent.jaxrs.internal.request.KeyOfRequest;
import io.idempotent.jaxrs.internal.request.RequestBody;
import io.idempotent.jaxrs.internal.request.ServiceKeys;
import io.idempotent.jaxrs.internal.request.ServiceRequests;
import io.idempotent.jaxrs.internal.request.SpooledBody;

/**
 * Lets a service method that takes its request's key compare that request. Its arguments alone would not do, because
 * the server makes them, and may stamp them with the time.
 */
@Priority(ResponsePipeline.INNERMOST - 1)
@LeavesEntity
final class ServiceKeyFilter implements ContainerRequestFilter, ContainerResponseFilter {
    private static final String BODY = "io.idempotent.jaxrs.service-body";

    private final Resource resource;
    private final ServiceRequests requests;

    private ServiceKeyFilter(Resource resource, ServiceRequests requests) {
        this.resource = resource;
        this.requests = requests;
    }

    /** Registers the filter for a resource method that does not take the key itself. */
    static void register(Resource resource, ComparisonCheck check, HttpBridge bridge, FeatureContext context) {
        if (resource.unsafeHttpMethod().isPresent()
                && !context.getConfiguration().isRegistered(ServiceKeyFilter.class)) {
            ServiceRequests requests = new ServiceRequests(
                    resource,
                    check,
                    ServiceKeys.of(bridge),
                    () -> bridge.settings().maxRequestBody());
            context.register(new RequestBody.Multipart(resource, bridge::settings, requests::isCompared));
            context.register(new OffEventLoop(requests));
            context.register(new ServiceKeyFilter(resource, requests));
        }
    }

    @Override
    public void filter(ContainerRequestContext request) throws IOException {
        EventLoopRequest.runThenResumeOnEventLoop(request, () -> describe(request));
    }

    private void describe(ContainerRequestContext request) throws IOException {
        KeyOfRequest key = CallerFilter.keyOf(request);
        if (resource.method().getReturnType() == void.class && !resource.isAsynchronous()) {
            key.markWithoutResult();
        }
        if (requests.isCompared(request)) {
            requests.read(request, body -> closeAtEnd(body, request)).ifPresent(key::compareBy);
        }
    }

    /** A streamed response may still read the body after the filters, but an asynchronous method outlives its scope. */
    private void closeAtEnd(SpooledBody body, ContainerRequestContext request) {
        if (resource.isAsynchronous()) {
            request.setProperty(BODY, body);
        } else {
            CDI.current().select(CurrentRequest.class).get().cleanUpAtScopeEnd(body::close);
        }
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (request.getProperty(BODY) instanceof SpooledBody body) {
            body.close();
        }
    }

    /** Reading the body blocks, so it happens on a worker thread. */
    @Priority(ResponsePipeline.INNERMOST - 2)
    private record OffEventLoop(ServiceRequests requests) implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            if (requests.isCompared(request)) {
                EventLoopRequest.leaveEventLoop(request);
            }
        }
    }
}
