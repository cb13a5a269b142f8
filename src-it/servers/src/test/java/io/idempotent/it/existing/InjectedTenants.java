// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.existing;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import io.idempotent.spi.TenantDatabases;
import io.idempotent.spi.TenantResolver;

/** Has one tenant, and a {@code @Resource} field, as a directory that reads its tenants from a table would. */
@ApplicationScoped
public class InjectedTenants implements TenantDatabases, TenantResolver {
    private static final CountDownLatch VISITED = new CountDownLatch(1);

    @Resource(lookup = "java:comp/DefaultDataSource")
    DataSource directory;

    @Inject
    Instance<Router> routers;

    @Override
    public Optional<String> tenant() {
        // The threads that maintain the databases must be able to create such beans, too.
        if (Thread.currentThread().getName().equals("idempotent-tenants")) {
            routers.destroy(routers.get());
            VISITED.countDown();
        }
        return Optional.of("acme");
    }

    @Override
    public Collection<String> tenants() {
        return List.of("acme");
    }

    @Override
    public <T> T callAs(String tenant, Callable<T> task) throws Exception {
        return task.call();
    }

    /** Is created anew for each use, as a request-scoped router would be. */
    @Dependent
    public static class Router {
        @Resource(lookup = "java:comp/DefaultDataSource")
        DataSource pool;
    }

    /** Waits for the background work without using the bean, so that a background thread has to create it. */
    @Path("visited")
    @RequestScoped
    public static class Visits {
        @GET
        public String await() throws InterruptedException {
            return String.valueOf(VISITED.await(30, TimeUnit.SECONDS));
        }
    }
}
