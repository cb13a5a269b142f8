// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.util.function.BooleanSupplier;

import jakarta.annotation.Priority;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

import io.idempotent.jaxrs.internal.config.OptionalClasses;

/**
 * Responds with 503 to every new request while a shutdown waits for the running requests. Helidon cannot close its port
 * without interrupting the running requests, so new requests still arrive during the wait. If they were served, the end
 * of the wait could interrupt them.
 */
@Workaround(product = "Helidon", versions = "4.2", test = "ShutdownIT#helidon")
@PreMatching
@Priority(0)
final class HelidonShutdownFilter implements ContainerRequestFilter {
    private final BooleanSupplier rejects;

    private HelidonShutdownFilter(BooleanSupplier rejects) {
        this.rejects = rejects;
    }

    static void register(FeatureContext context, BooleanSupplier rejects) {
        OptionalClasses.find("io.helidon.microprofile.server.ServerCdiExtension", HelidonShutdownFilter.class)
                .ifPresent(helidon -> context.register(new HelidonShutdownFilter(rejects)));
    }

    @Override
    public void filter(ContainerRequestContext request) {
        if (rejects.getAsBoolean()) {
            request.abortWith(Response.status(Response.Status.SERVICE_UNAVAILABLE)
                    .header(HttpHeaders.RETRY_AFTER, 1)
                    .header("Connection", "close")
                    .build());
        }
    }
}
