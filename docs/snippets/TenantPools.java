// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.lang.reflect.*;
import java.util.*;
import java.util.concurrent.Callable;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.*;
import jakarta.inject.*;

import io.agroal.api.AgroalDataSource;
import io.idempotent.spi.*;
import io.quarkus.agroal.DataSource.DataSourceLiteral;
import io.quarkus.hibernate.orm.PersistenceUnitExtension;

/** For Quarkus: gives the library the same pool as Hibernate, so that a record commits with the tenant's data. */
@ApplicationScoped
public class TenantPools implements TenantResolver, TenantDatabases {
    // Background work has no HTTP request, which your resolver may need.
    public static final ThreadLocal<String> BACKGROUND = new ThreadLocal<>();

    @Inject
    @PersistenceUnitExtension
    io.quarkus.hibernate.orm.runtime.tenant.TenantResolver ofHibernate;

    @Override
    public Optional<String> tenant() {
        String tenant = BACKGROUND.get();
        return Optional.of(tenant != null ? tenant : ofHibernate.resolveTenantId());
    }

    @Override
    public Collection<String> tenants() {
        return List.of("acme", "globex"); // Return your own tenants.
    }

    @Override
    public <T> T callAs(String tenant, Callable<T> task) throws Exception {
        String before = BACKGROUND.get();
        BACKGROUND.set(tenant);
        try {
            return task.call();
        } finally {
            BACKGROUND.set(before);
        }
    }

    @Produces
    @Singleton
    @Named("routing")
    DataSource routing(@Any Instance<AgroalDataSource> pools) {
        InvocationHandler route = (proxy, method, arguments) -> {
            try {
                return method.invoke(pools.select(new DataSourceLiteral(tenant().orElseThrow())).get(), arguments);
            } catch (InvocationTargetException failure) {
                throw failure.getCause();
            }
        };
        return (DataSource) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {DataSource.class}, route);
    }
}
