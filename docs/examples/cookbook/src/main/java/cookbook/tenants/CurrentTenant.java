// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.tenants;

import java.util.Optional;
import java.util.concurrent.Callable;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;

import io.idempotent.spi.TenantResolver;

/**
 * Tells the library the tenant of the current thread. <b>Leave {@code @Alternative} out of your copy.</b> It turns this
 * resolver off for the cookbook's other beans, which have no tenants.
 */
@Alternative
@ApplicationScoped
public class CurrentTenant implements TenantResolver {
    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    @Override
    public Optional<String> tenant() {
        String tenant = TENANT.get();
        if (tenant == null) {
            throw new IllegalStateException("This thread has no tenant");
        }
        return Optional.of(tenant);
    }

    public static <T> T callAs(String tenant, Callable<T> task) throws Exception {
        String previous = TENANT.get();
        TENANT.set(tenant);
        try {
            return task.call();
        } finally {
            TENANT.set(previous);
        }
    }
}
