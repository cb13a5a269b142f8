// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package tenants;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;

import jakarta.enterprise.context.ApplicationScoped;

import io.idempotent.spi.TenantDatabases;

/** Lets the library's background threads reach the database of each tenant. This class needs nothing of Quarkus. */
@ApplicationScoped
public class TenantDirectory implements TenantDatabases {
    public static final ThreadLocal<String> BACKGROUND = new ThreadLocal<>();

    @Override
    public Collection<String> tenants() {
        return List.of("acme", "globex"); // Return your own tenants.
    }

    @Override
    public <T> T callAs(String tenant, Callable<T> task) throws Exception {
        String previous = BACKGROUND.get();
        BACKGROUND.set(tenant);
        try {
            return task.call();
        } finally {
            BACKGROUND.set(previous);
        }
    }
}
