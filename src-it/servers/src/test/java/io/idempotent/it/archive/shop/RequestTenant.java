// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.shop;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.ext.Provider;

import org.hibernate.context.spi.CurrentTenantIdentifierResolver;

/** Tells Hibernate the tenant in the request's path. */
@Provider
public class RequestTenant implements ContainerRequestFilter, CurrentTenantIdentifierResolver<String> {
    private static final ThreadLocal<String> TENANT = ThreadLocal.withInitial(() -> "A");

    @Override
    public void filter(ContainerRequestContext request) {
        TENANT.set("B".equals(request.getUriInfo().getPathParameters().getFirst("tenant")) ? "B" : "A");
    }

    @Override
    public String resolveCurrentTenantIdentifier() {
        return TENANT.get();
    }

    @Override
    public boolean validateExistingCurrentSessions() {
        return false;
    }
}
