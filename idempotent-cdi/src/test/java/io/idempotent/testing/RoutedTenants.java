// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

import jakarta.enterprise.context.ApplicationScoped;

import io.agroal.api.AgroalDataSource;
import io.idempotent.spi.TenantDatabases;
import io.idempotent.spi.TenantResolver;

/** Tenants as an application has them: a thread knows its tenant, and one datasource routes to that tenant's pool. */
public final class RoutedTenants {
    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    /** For the beans, which the container creates. */
    private static final AtomicReference<RoutedTenants> LATEST = new AtomicReference<>();

    private final Map<Optional<String>, AgroalDataSource> pools = new ConcurrentHashMap<>();
    private final Map<String, Callable<?>> beforeConnecting = new ConcurrentHashMap<>();
    private final Set<String> listed = ConcurrentHashMap.newKeySet();

    public RoutedTenants() {
        LATEST.set(this);
    }

    @ApplicationScoped
    public static class Resolver implements TenantResolver {
        @Override
        public Optional<String> tenant() {
            return current();
        }
    }

    /** A resolver, too. */
    @ApplicationScoped
    public static class Databases extends Resolver implements TenantDatabases {
        @Override
        public Collection<String> tenants() {
            return LATEST.get().listed;
        }

        @Override
        public <T> T callAs(String tenant, Callable<T> task) throws Exception {
            String before = TENANT.get();
            TENANT.set(tenant);
            try {
                return task.call();
            } finally {
                TENANT.set(before);
            }
        }
    }

    public static Optional<String> current() {
        return Optional.ofNullable(TENANT.get());
    }

    public static <T> T as(String tenant, Callable<T> task) {
        try {
            return new Databases().callAs(tenant, task);
        } catch (RuntimeException failure) {
            throw failure;
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    public RoutedTenants add(String tenant, AgroalDataSource pool) {
        pools.put(Optional.of(tenant), pool);
        listed.add(tenant);
        return this;
    }

    /** Otherwise a thread without a tenant gets no connection. */
    public RoutedTenants withoutTenant(AgroalDataSource pool) {
        pools.put(Optional.empty(), pool);
        return this;
    }

    public Set<String> listed() {
        return listed;
    }

    public Collection<AgroalDataSource> pools() {
        return pools.values();
    }

    /** Lets a tenant's database hang or fail. */
    public void beforeConnecting(String tenant, Callable<?> trouble) {
        beforeConnecting.put(tenant, trouble);
    }

    /** Closing it closes all pools. */
    public AgroalDataSource dataSource() {
        return ForwardingPool.of((method, arguments) -> {
            if (method.getName().equals("close")) {
                Set.copyOf(pools.values()).forEach(AgroalDataSource::close);
                return null;
            }
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(this, arguments);
            }
            beforeConnecting.getOrDefault(current().orElse(""), () -> null).call();
            return method.invoke(
                    Optional.ofNullable(pools.get(current())).orElseThrow(() -> new SQLException("No such tenant")),
                    arguments);
        });
    }

    /** A pool whose connections are switched to the schema of the thread's tenant, and stay there when they are returned. */
    public static AgroalDataSource switchingSchemas(AgroalDataSource pool, AtomicReference<String> leftIn) {
        return ForwardingPool.of((method, arguments) -> {
            Object result = method.invoke(pool, arguments);
            current().ifPresent(leftIn::set);
            String schema = current().orElse(leftIn.get());
            if (result instanceof Connection connection && schema != null) {
                connection.setSchema(schema);
            }
            return result;
        });
    }
}
