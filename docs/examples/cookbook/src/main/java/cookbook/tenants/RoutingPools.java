// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.tenants;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;

import io.idempotent.spi.TenantResolver;

/** Takes each connection from the current tenant's pool. Remove {@code @Alternative} when you copy this class. */
@Alternative
@ApplicationScoped
public class RoutingPools {
    @Inject
    TenantResolver resolver;

    @Produces
    @Singleton
    @Named("routing")
    DataSource routing() {
        InvocationHandler toTenantsPool = (proxy, method, arguments) -> {
            try {
                return method.invoke(pool(resolver.tenant().orElseThrow()), arguments);
            } catch (InvocationTargetException failure) {
                throw failure.getCause();
            }
        };
        Class<?>[] interfaces = {DataSource.class};
        return (DataSource) Proxy.newProxyInstance(getClass().getClassLoader(), interfaces, toTenantsPool);
    }

    @SuppressWarnings("BanJNDI") // The resolver returns only verified tenants, and the prefix rules out a URL.
    DataSource pool(String tenant) throws NamingException {
        return InitialContext.doLookup("jdbc/tenant-" + tenant);
    }
}
