// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.util.*;
import java.util.concurrent.Callable;

import jakarta.enterprise.context.ApplicationScoped;

import io.idempotent.spi.*;

/** A database per tenant, behind your routing datasource. */
@ApplicationScoped
public class Tenants implements TenantResolver, TenantDatabases {
    // Set by your request filter, and read by your routing datasource.
    static final ThreadLocal<String> CURRENT = new ThreadLocal<>();

    @Override
    public Optional<String> tenant() {
        return Optional.ofNullable(CURRENT.get());
    }

    @Override
    public Collection<String> tenants() {
        return List.of("acme", "globex"); // Return your own tenants.
    }

    @Override
    public <T> T callAs(String tenant, Callable<T> task) throws Exception {
        String before = CURRENT.get();
        CURRENT.set(tenant);
        try {
            return task.call();
        } finally {
            CURRENT.set(before);
        }
    }
}
