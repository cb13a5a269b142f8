// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package tenants;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.quarkus.hibernate.orm.PersistenceUnitExtension;

/** Tells Hibernate the tenant. A multi-tenant application has such a bean already. */
@PersistenceUnitExtension
@ApplicationScoped
public class HibernateTenant implements io.quarkus.hibernate.orm.runtime.tenant.TenantResolver {
    @Inject
    SignedInUser user;

    /** Hibernate reads the database's version from this tenant's database at startup. */
    @Override
    public String getDefaultTenantId() {
        return "acme";
    }

    @Override
    public String resolveTenantId() {
        String background = TenantDirectory.BACKGROUND.get();
        return background != null ? background : user.tenant();
    }
}
