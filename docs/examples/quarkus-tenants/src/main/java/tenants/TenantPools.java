// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package tenants;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Named;
import jakarta.inject.Singleton;

import io.agroal.api.AgroalDataSource;
import io.idempotent.spi.TenantResolver;
import io.quarkus.agroal.DataSource.DataSourceLiteral;

/** Gives the library the same pool as Hibernate, so that a record commits with the tenant's data. */
@ApplicationScoped
public class TenantPools {
    @Produces
    @Singleton
    @Named("routing")
    DataSource routing(TenantResolver resolver, @Any Instance<AgroalDataSource> pools) {
        InvocationHandler toTenantsPool = (proxy, method, arguments) -> {
            String tenant = resolver.tenant().orElseThrow();
            DataSource pool = pools.select(new DataSourceLiteral(tenant)).get();
            try {
                return method.invoke(pool, arguments);
            } catch (InvocationTargetException failure) {
                throw failure.getCause();
            }
        };
        Class<?>[] interfaces = {DataSource.class};
        return (DataSource) Proxy.newProxyInstance(getClass().getClassLoader(), interfaces, toTenantsPool);
    }
}
