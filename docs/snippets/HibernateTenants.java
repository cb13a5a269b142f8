// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceUnit;

import io.idempotent.spi.TenantResolver;
import org.hibernate.engine.spi.SessionFactoryImplementor;

/** Asks the {@code CurrentTenantIdentifierResolver} of the persistence unit. */
@ApplicationScoped
public class HibernateTenants implements TenantResolver {
    @PersistenceUnit
    EntityManagerFactory unit;

    @Override
    public Optional<String> tenant() {
        var resolver = unit.unwrap(SessionFactoryImplementor.class).getCurrentTenantIdentifierResolver();
        return Optional.of(resolver.resolveCurrentTenantIdentifier().toString());
    }
}
