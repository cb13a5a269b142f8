// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.reflect.Method;
import java.util.concurrent.Future;

import jakarta.ejb.EJBException;

import org.jspecify.annotations.Nullable;

/** Passes the arguments and results of a {@code @Remote} interface by value, so that a callee cannot change a payload. */
final class RemoteViews {
    private RemoteViews() {}

    static Object create(Class<?> view, Object bean) {
        return Proxies.handling(view, (self, method, arguments) -> {
            Object result = method.invoke(bean, (Object[]) copy(arguments, method));
            return result instanceof Future<?> ? result : copy(result, method);
        });
    }

    private static @Nullable Object copy(@Nullable Object value, Method method) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream output = new ObjectOutputStream(bytes)) {
            output.writeObject(value);
            output.flush();
            return new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
        } catch (IOException | ClassNotFoundException failure) {
            throw new EJBException(
                    "The arguments and the result of the remote " + method + " must be serializable", failure);
        }
    }
}
