// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Calls a runtime's classes by reflection, because the library does not depend on them. Their exceptions are rethrown
 * unchanged.
 */
@Workaround(product = "Quarkus REST", versions = "3.33", test = "ServerSuite#sameResponses")
public final class Reflection {
    private static final Map<Signature, Optional<Method>> METHODS = new ConcurrentHashMap<>();

    private Reflection() {}

    private record Signature(Class<?> owner, List<String> names, List<Class<?>> parameters) {
        Optional<Method> find() {
            return Stream.of(owner.getMethods()).filter(this::matches).findFirst();
        }

        private boolean matches(Method method) {
            return names.contains(method.getName()) && parameters.equals(List.of(method.getParameterTypes()));
        }
    }

    /** Returns the public method of a class that has one of the names. Each method is looked up only once. */
    static Optional<Method> method(Class<?> owner, List<String> names, Class<?>... parameters) {
        return METHODS.computeIfAbsent(new Signature(owner, names, List.of(parameters)), Signature::find);
    }

    static @Nullable Object invoke(Method method, Object target, @Nullable Object... arguments) {
        try {
            // Make the method accessible, because even a public method of an anonymous class cannot be invoked
            // otherwise.
            method.trySetAccessible();
            return method.invoke(target, arguments);
        } catch (InvocationTargetException thrown) {
            throw Reflection.<RuntimeException>rethrown(thrown.getTargetException());
        } catch (IllegalAccessException changed) {
            throw unsupported(changed);
        }
    }

    static <T> T proxy(Class<T> type, InvocationHandler calls) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The cast is erased, so it cannot fail.
    public static <E extends Throwable> E rethrown(Throwable failure) throws E {
        throw (E) failure;
    }

    static IllegalStateException unsupported(ReflectiveOperationException cause) {
        return new IllegalStateException(
                "This version of the JAX-RS runtime is not supported; see docs/operations/servers.md", cause);
    }
}
