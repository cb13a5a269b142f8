// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import java.lang.reflect.Method;
import java.security.Principal;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanContainer;

import io.idempotent.internal.support.settings.ServerLookup;

/**
 * The HTTP request that the calling thread serves without the HTTP jar's filters, as for a Faces page or a SOAP
 * endpoint. CDI's bean for the request can be used only during one. Quarkus serves routes, GraphQL and REST without
 * servlets, and has a bean of its own. Both types are optional, so they are loaded by their names.
 *
 * <p>Products: Servlet 6.0, Quarkus 3.33. Tests: {@code LoginsIT}, {@code CallerSourcesTest}.
 */
public final class ServerRequest {
    private static final Optional<Class<?>> SERVLET = ServerLookup.findClass("jakarta.servlet.http.HttpServletRequest");
    private static final Optional<Class<?>> QUARKUS =
            ServerLookup.findClass("io.quarkus.vertx.http.runtime.CurrentVertxRequest");

    private final Optional<Value> request;

    private ServerRequest(Optional<Value> request) {
        this.request = request;
    }

    /** An object with its public type. Reflection needs that type, because the object's class can be inaccessible. */
    private record Value(Object target, Class<?> type) {
        Optional<Value> call(String name, String... arguments) {
            try {
                Class<?>[] types = Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new);
                Method method = type.getMethod(name, types);
                return Optional.ofNullable(method.invoke(target, (Object[]) arguments))
                        .map(result -> new Value(result, method.getReturnType()));
            } catch (ReflectiveOperationException | RuntimeException noRequest) {
                return Optional.empty();
            }
        }
    }

    /** Returns a search for the calling thread's request, which only that thread may read. */
    public static Supplier<Optional<ServerRequest>> finder(BeanContainer container) {
        Supplier<Optional<Value>> ofServlet = selectBean(container, SERVLET);
        Supplier<Optional<Value>> ofQuarkus = selectBean(container, QUARKUS);
        return () -> ofServlet
                .get()
                .filter(servlet -> servlet.call("getMethod").isPresent())
                .map(servlet -> new ServerRequest(Optional.of(servlet)))
                .or(() -> ofQuarkus
                        .get()
                        .flatMap(holder -> holder.call("getCurrent"))
                        .map(route -> new ServerRequest(route.call("request"))));
    }

    /** Returns the user of a servlet request, which {@code @RunAs} does not replace. */
    public Optional<Principal> user() {
        return request.filter(known -> SERVLET.equals(Optional.of(known.type())))
                .flatMap(servlet -> servlet.call("getUserPrincipal"))
                .map(user -> (Principal) user.target());
    }

    public Optional<String> header(String name) {
        return request.flatMap(known -> known.call("getHeader", name)).map(header -> (String) header.target());
    }

    private static Supplier<Optional<Value>> selectBean(BeanContainer container, Optional<Class<?>> type) {
        Optional<Instance<?>> bean = type.<Instance<?>>map(
                        known -> container.createInstance().select(known))
                .filter(Instance::isResolvable);
        return () -> {
            try {
                return bean.map(found -> new Value(found.get(), type.orElseThrow()));
            } catch (RuntimeException noRequest) {
                return Optional.empty();
            }
        };
    }
}
