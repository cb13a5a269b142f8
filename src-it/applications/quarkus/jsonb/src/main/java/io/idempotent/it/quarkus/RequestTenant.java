// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.inject.Inject;

import io.quarkus.hibernate.orm.PersistenceUnitExtension;
import io.quarkus.hibernate.orm.runtime.tenant.TenantResolver;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import io.vertx.ext.web.RoutingContext;

/** Tells Hibernate the tenant in the request's path. All other scenarios are tenant A's. */
@PersistenceUnitExtension
@ApplicationScoped
public class RequestTenant implements TenantResolver {
    @Inject
    CurrentVertxRequest request;

    @Override
    public String getDefaultTenantId() {
        return "A";
    }

    @Override
    public String resolveTenantId() {
        try {
            RoutingContext current = request.getCurrent();
            return current != null && current.normalizedPath().contains("/entries/B") ? "B" : "A";
        } catch (ContextNotActiveException noRequest) {
            return "A";
        }
    }
}
