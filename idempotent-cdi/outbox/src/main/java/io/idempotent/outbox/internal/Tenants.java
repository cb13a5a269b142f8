// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox.internal;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

import io.idempotent.internal.declaration.CdiLookup;
import io.idempotent.outbox.TenantSwitch;
import io.idempotent.spi.TenantDatabases;
import io.idempotent.spi.TenantResolver;

/** Reads the tenant who adds a message, and restores it for the delivery. Thread-safe. */
record Tenants(CdiLookup server, Optional<TenantSwitch> switcher) {
    Tenants(CdiLookup server) {
        this(server, server.bean(TenantSwitch.class));
    }

    /** Returns the reasons why a message could be delivered as another tenant, or not at all. */
    List<String> problems() {
        if (server.has(TenantDatabases.class)) {
            return List.of("It reads one database, but TenantDatabases gives each tenant its own. Remove the"
                    + " OutboxHandler beans, and run a queue of your own in each tenant's database");
        }
        if (server.has(TenantResolver.class) && switcher.isEmpty()) {
            return List.of("The application has a TenantResolver, so a handler must run as the tenant who added its"
                    + " message. Provide a bean that implements " + TenantSwitch.class.getName());
        }
        return List.of();
    }

    Optional<String> current() {
        return server.read(TenantResolver.class, TenantResolver::tenant);
    }

    /** Runs a task as a tenant, and throws instead if the resolver would show the task another tenant. */
    <T> T callAs(Optional<String> tenant, Callable<T> task) throws Exception {
        if (tenant.isEmpty()) {
            return task.call();
        }
        TenantSwitch tenants = switcher.orElseThrow(
                () -> new IllegalStateException("The message has a tenant. Provide a TenantSwitch bean"));
        return tenants.callAs(tenant.get(), () -> {
            if (!current().equals(tenant)) {
                throw new IllegalStateException("Within TenantSwitch.callAs, the TenantResolver does not return the"
                        + " message's tenant. Let it read what callAs sets");
            }
            return task.call();
        });
    }
}
