// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.spi.TenantResolver;
import io.quarkus.hibernate.orm.PersistenceUnitExtension;

@ApplicationScoped
public class QuarkusTenants implements TenantResolver {
    @Inject
    @PersistenceUnitExtension
    io.quarkus.hibernate.orm.runtime.tenant.TenantResolver ofHibernate;

    @Override
    public Optional<String> tenant() {
        return Optional.of(ofHibernate.resolveTenantId());
    }
}
