// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.stream.Stream;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.MessageBodyWriter;
import jakarta.ws.rs.ext.WriterInterceptor;

/**
 * The response to one request of Quarkus REST. If a method has any {@link WriterInterceptor}, Quarkus calls a writer's
 * {@code writeTo} instead of its {@code writeResponse}, and only the latter knows {@code @SecureField}, views and custom
 * mappers. So this library registers no interceptor there, and calls writers as Quarkus would.
 *
 * <p>Quarkus is an optional dependency. Other runtimes load this interface, but never {@link QuarkusResponse}.
 */
@Workaround(product = "Quarkus REST", versions = "3.33", test = "ServerSuite#sameResponses")
public interface DirectWriters {
    /** Whether an object of the JAX-RS API is one of Quarkus. */
    static boolean areUsedBy(Object standard) {
        return standard.getClass().getName().startsWith("org.jboss.resteasy.reactive.server.");
    }

    /** Must be called in a filter. It returns nothing on other runtimes. */
    static Optional<DirectWriters> of(ContainerRequestContext request) {
        return areUsedBy(request) ? Optional.of(QuarkusResponse.of(request)) : Optional.empty();
    }

    /** Fails deployment if this version of Quarkus lacks a member that is accessed by its name. */
    static void checkVersion() {
        QuarkusInternals.check();
    }

    /** Returns the method's response filters and writer interceptors. */
    Stream<Class<?>> filters();

    /** Runs two interceptors around the application's own, and leaves the choice of the writer's method as it is. */
    void intercept(WriterInterceptor outermost, WriterInterceptor innermost);

    /** Lets this response pass none of the application's interceptors. */
    void skipInterceptors();

    /** Returns a stream to the client that is opened at its first use. */
    OutputStream connection();

    /** Removes a stream that no provider can wrap any more, because it would rule out {@code writeResponse}. */
    boolean removeIfUnwrapped(OutputStream stream);

    /** Removes any stream that has been set for this response, so that Quarkus opens its own. */
    void resetStream();

    /** Returns a content type as Quarkus sends it if it has chosen it: text gets a charset. */
    MediaType label(MediaType chosen);

    /** Returns the entity type of a method that does not return a {@code Response}. */
    Type declaredType();

    /** Returns the status and headers that annotations such as {@code @ResponseStatus} give to a plain result. */
    Response head(int usualStatus, Method method);

    /** Whether Quarkus would call its {@code writeResponse}. */
    boolean writesDirectly(Object writer);

    /** Returns the writer that Quarkus would choose. */
    Optional<MessageBodyWriter<Object>> writer(
            Class<?> entity, Type generic, Annotation[] annotations, MediaType mediaType);

    /** Writes an entity aside. Nothing reaches the client: a writer that needs more than the stream fails. */
    void write(MessageBodyWriter<Object> writer, Object entity, Type generic, MediaType mediaType, OutputStream body)
            throws IOException;
}
