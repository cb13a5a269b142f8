// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Function;
import java.util.function.Supplier;

/** Creates objects that choose their target for each call. */
final class Proxies {
    private Proxies() {}

    static <T> T of(Class<T> type, Function<Method, T> target) {
        return handling(type, (self, method, arguments) -> method.invoke(target.apply(method), arguments));
    }

    /** Returns a placeholder that fails when it is used. Only an interface can have one, so a class fails at once. */
    static <T> T failing(Class<T> type, Supplier<RuntimeException> failure) {
        if (!type.isInterface()) {
            throw failure.get();
        }
        return of(type, method -> {
            throw failure.get();
        });
    }

    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    static <T> T handling(Class<T> type, InvocationHandler calls) {
        Object identity = new Object();
        InvocationHandler handler = (self, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.getName().equals("equals") ? self == arguments[0] : method.invoke(identity);
            }
            try {
                return calls.invoke(self, method, arguments);
            } catch (InvocationTargetException failed) {
                throw failed.getTargetException();
            }
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
