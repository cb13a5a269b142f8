// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

import io.idempotent.internal.support.settings.ServerLookup;

/**
 * A {@link ServerLookup} that caches the JNDI resources that it has found, because background threads cannot resolve
 * JNDI names. Thread-safe.
 */
public final class CachedLookup implements ServerLookup {
    private final ServerLookup server;
    private final Map<String, Object> resources = new ConcurrentHashMap<>();

    public CachedLookup(ServerLookup server) {
        this.server = server;
    }

    /** Gives a name to a resource that the application has not found through JNDI. */
    public void bind(String name, Object resource) {
        resources.put(name, resource);
    }

    @Override
    public <T> Optional<T> bean(Class<T> type) {
        return server.bean(type);
    }

    @Override
    public <T> Optional<T> bean(Class<T> type, String name) {
        return server.bean(type, name);
    }

    @Override
    public <T> Optional<T> jndi(Class<T> type, String name) {
        Optional<T> found = Optional.ofNullable(resources.get(name))
                .filter(type::isInstance)
                .map(type::cast)
                .or(() -> server.jndi(type, name));
        found.ifPresent(resource -> resources.put(name, resource));
        return found;
    }

    @Override
    public boolean has(Class<?> type) {
        return server.has(type);
    }

    @Override
    public boolean hasInstance(Class<?> type) {
        return server.hasInstance(type);
    }
}
