// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.shapes;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.it.scenarios.Gates;
import org.jspecify.annotations.Nullable;

/** Holds a response at the gate that its request names: after the commit, and before the other filters. */
@Provider
@ApplicationScoped
@Priority(Priorities.USER + 1000)
public class Pause implements ContainerRequestFilter, ContainerResponseFilter {
    @Override
    public void filter(ContainerRequestContext request) {
        pass(request.getHeaderString("X-Arrival"));
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        pass(request.getHeaderString("X-Pause"));
    }

    private static void pass(@Nullable String gate) {
        if (gate != null) {
            CDI.current().select(Gates.class).get().pass(gate);
        }
    }
}
