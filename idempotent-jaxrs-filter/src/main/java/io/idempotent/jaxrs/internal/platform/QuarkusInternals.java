// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;

import jakarta.enterprise.inject.spi.DeploymentException;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.MessageBodyWriter;
import jakarta.ws.rs.ext.WriterInterceptorContext;

import io.idempotent.internal.support.settings.Message;
import org.jboss.resteasy.reactive.server.handlers.ResourceResponseFilterHandler;
import org.jboss.resteasy.reactive.server.jaxrs.WriterInterceptorContextImpl;
import org.jboss.resteasy.reactive.server.spi.ServerRestHandler;
import org.jspecify.annotations.Nullable;

/**
 * Holds the internal fields and methods of Quarkus that the library reaches by reflection. All are looked up at
 * startup.
 */
@Workaround(product = "Quarkus REST", versions = "3.33", test = "ServerSuite#sameResponses")
record QuarkusInternals(Field filter, Field writer, Field done, Method workers) {
    private static final AtomicReference<@Nullable QuarkusInternals> FOUND = new AtomicReference<>();

    static void check() {
        try {
            FOUND.set(new QuarkusInternals(
                    openField(ResourceResponseFilterHandler.class, "filter", ContainerResponseFilter.class),
                    openField(WriterInterceptorContextImpl.class, "writer", MessageBodyWriter.class),
                    openField(WriterInterceptorContextImpl.class, "done", boolean.class),
                    Class.forName(
                                    "io.quarkus.runtime.ExecutorRecorder",
                                    false,
                                    ServerRestHandler.class.getClassLoader())
                            .getMethod("getCurrent")));
        } catch (ReflectiveOperationException | LinkageError changed) {
            throw new DeploymentException(
                    Message.UNSUPPORTED_QUARKUS_REST.id()
                            + " this version of Quarkus REST is not supported; use one that docs/operations/servers.md lists",
                    changed);
        }
    }

    static QuarkusInternals get() {
        return Objects.requireNonNull(FOUND.get());
    }

    private static Field openField(Class<?> owner, String name, Class<?> type) throws NoSuchFieldException {
        Field field = owner.getDeclaredField(name);
        if (field.getType() != type || !field.trySetAccessible()) {
            throw new NoSuchFieldException(field.toString());
        }
        return field;
    }

    static Object read(Field field, Object target) {
        try {
            return field.get(target);
        } catch (IllegalAccessException checkedAtStartup) {
            throw new IllegalStateException(checkedAtStartup);
        }
    }

    void markDone(WriterInterceptorContext context) {
        try {
            done.set(context, true);
        } catch (IllegalAccessException checkedAtStartup) {
            throw new IllegalStateException(checkedAtStartup);
        }
    }

    Executor workerThreads() {
        return (Executor) Objects.requireNonNull(Reflection.invoke(workers, workers.getDeclaringClass()));
    }
}
