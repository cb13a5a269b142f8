// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import java.security.Principal;
import java.util.Optional;

import jakarta.enterprise.inject.spi.BeanContainer;

import io.idempotent.internal.support.settings.ServerLookup;

/**
 * Reads the HTTP request that the calling thread serves outside JAX-RS, as for a Faces page or a SOAP endpoint. CDI's
 * bean for the request can be used only during one. Quarkus serves routes, GraphQL and REST without servlets, and has a
 * bean of its own. Both types are optional, so they are loaded by their names.
 *
 * <p>Products: Servlet 6.0, Quarkus 3.33. Tests: {@code LoginsIT}, {@code CallerSourcesTest}.
 */
public final class ServerRequests {
    private static final Optional<Class<?>> SERVLET = ServerLookup.findClass("jakarta.servlet.http.HttpServletRequest");
    private static final Optional<Class<?>> QUARKUS =
            ServerLookup.findClass("io.quarkus.vertx.http.runtime.CurrentVertxRequest");

    private ServerRequests() {}

    public static boolean isServing(BeanContainer container) {
        return read(container, SERVLET, "getMethod").isPresent()
                || read(container, QUARKUS, "getCurrent").isPresent();
    }

    /** Returns the user of the servlet request, which {@code @RunAs} does not replace. */
    public static Optional<Principal> findServletUser(BeanContainer container) {
        return read(container, SERVLET, "getUserPrincipal").map(Principal.class::cast);
    }

    private static Optional<Object> read(BeanContainer container, Optional<Class<?>> type, String getter) {
        if (type.isEmpty()) {
            return Optional.empty();
        }
        try {
            Object request = container.createInstance().select(type.get()).get();
            return Optional.ofNullable(type.get().getMethod(getter).invoke(request));
        } catch (ReflectiveOperationException | RuntimeException noRequest) {
            return Optional.empty();
        }
    }
}
