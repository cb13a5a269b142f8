// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

import io.agroal.api.AgroalDataSource;

/** Lets a test route the calls of a connection pool, or make them fail. */
public final class ForwardingPool {
    private ForwardingPool() {}

    /** Handles one call, usually by invoking the method on a real pool. */
    public interface Forwarding {
        Object invoke(Method method, Object[] arguments) throws Exception;
    }

    /** Returns a pool that passes every call to {@code forwarding}, and throws the real pool's exceptions unwrapped. */
    public static AgroalDataSource of(Forwarding forwarding) {
        return (AgroalDataSource) Proxy.newProxyInstance(
                ForwardingPool.class.getClassLoader(),
                new Class<?>[] {AgroalDataSource.class},
                (self, method, arguments) -> {
                    try {
                        return forwarding.invoke(method, arguments);
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                });
    }
}
