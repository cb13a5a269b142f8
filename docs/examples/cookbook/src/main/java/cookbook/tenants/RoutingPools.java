// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.tenants;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Map;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Named;
import jakarta.inject.Singleton;

import io.idempotent.spi.TenantResolver;

/** Produces a datasource that takes each connection from the pool of the current tenant. */
@Alternative
@ApplicationScoped
public class RoutingPools {
    @Resource(lookup = "java:global/jdbc/acme")
    DataSource acme;

    @Resource(lookup = "java:global/jdbc/globex")
    DataSource globex;

    @Produces
    @Singleton
    @Named("routing")
    DataSource routing(TenantResolver resolver) {
        Map<String, DataSource> pools = Map.of("acme", acme, "globex", globex);
        InvocationHandler toTenantsPool = (proxy, method, arguments) -> {
            try {
                return method.invoke(pools.get(resolver.tenant().orElseThrow()), arguments);
            } catch (InvocationTargetException failure) {
                throw failure.getCause();
            }
        };
        Class<?>[] interfaces = {DataSource.class};
        return (DataSource) Proxy.newProxyInstance(getClass().getClassLoader(), interfaces, toTenantsPool);
    }
}
