// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;

import io.idempotent.spi.TenantResolver;

/**
 * Reads the tenant from the {@code EntityManager} that you produce for each request. If you call {@code setProperty} inside the
 * transaction, as a {@code @PersistenceContext} requires, return the value that you pass there instead.
 */
@ApplicationScoped
public class EclipseLinkTenants implements TenantResolver {
    @Inject
    EntityManager entities;

    @Override
    public Optional<String> tenant() {
        return Optional.of(entities.getProperties().get("eclipselink.tenant-id").toString());
    }
}
