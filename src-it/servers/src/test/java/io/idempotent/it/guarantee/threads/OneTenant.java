// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.threads;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

import jakarta.enterprise.context.ApplicationScoped;

import io.idempotent.spi.TenantDatabases;
import io.idempotent.spi.TenantResolver;

/** Makes the datasource the database of a tenant, which the library maintains on threads of their own. */
@ApplicationScoped
public class OneTenant implements TenantResolver, TenantDatabases {
    private static final String NAME = "north";

    @Override
    public Optional<String> tenant() {
        return Optional.of(NAME);
    }

    @Override
    public Collection<String> tenants() {
        return List.of(NAME);
    }

    @Override
    public <T> T callAs(String tenant, Callable<T> task) throws Exception {
        return task.call();
    }
}
