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
 * Gives access to the writers and the response of one Quarkus REST request. If a method has any
 * {@link WriterInterceptor}, Quarkus calls a writer's {@code writeTo} instead of its {@code writeResponse}, and only
 * the latter supports {@code @SecureField}, views and custom mappers. So this library registers no interceptor on
 * Quarkus, and calls writers as Quarkus would. A writer whose {@code writeResponse} is called is a <em>direct
 * writer</em>.
 *
 * <p>Quarkus is an optional dependency. Other runtimes load this interface, but never {@link QuarkusResponse}.
 */
@Workaround(product = "Quarkus REST", versions = "3.33", test = "ServerSuite#sameResponses")
public interface DirectWriters {
    /** Returns whether Quarkus REST implements the given JAX-RS object, such as a request context. */
    static boolean areUsedBy(Object standard) {
        return standard.getClass().getName().startsWith("org.jboss.resteasy.reactive.server.");
    }

    /**
     * Returns the instance for a request, or empty on runtimes other than Quarkus REST. It must be called in a filter.
     */
    static Optional<DirectWriters> of(ContainerRequestContext request) {
        return areUsedBy(request) ? Optional.of(QuarkusResponse.of(request)) : Optional.empty();
    }

    /**
     * Fails deployment if this version of Quarkus lacks an internal field or method that the library uses by
     * reflection.
     */
    static void checkVersion() {
        QuarkusInternals.check();
    }

    /** Returns the method's response filters and writer interceptors. */
    Stream<Class<?>> filters();

    /**
     * Adds two writer interceptors to this response: one runs outside the application's interceptors, and one inside
     * them. Registering them with JAX-RS instead would make Quarkus call a writer's {@code writeTo}, which lacks
     * features of its {@code writeResponse}.
     */
    void intercept(WriterInterceptor outermost, WriterInterceptor innermost);

    /** Makes this response skip all writer interceptors of the application. */
    void skipInterceptors();

    /** Returns a stream to the client that is opened at its first use. */
    OutputStream connection();

    /**
     * Removes the library's output stream from the response, unless a filter has wrapped the stream or an interceptor
     * could still wrap it. Returns whether the stream was removed. Removal matters because Quarkus calls a writer's
     * {@code writeResponse} only if the response has no custom stream.
     */
    boolean removeIfUnwrapped(OutputStream stream);

    /** Lets Quarkus map one more exception, which it would not do after a filter has aborted the request with a replay. */
    void allowExceptionMapping();

    /** Runs a task when Quarkus has finished the request, even if no response was sent. */
    void whenFinished(Runnable task);

    /** Returns a content type as Quarkus sends it after content negotiation, which adds a charset to text types. */
    MediaType label(MediaType chosen);

    /** Returns the entity type of a method that does not return a {@code Response}. */
    Type declaredType();

    /**
     * Returns the status and headers that Quarkus sends if the method returns an entity and not a {@code Response}.
     * Annotations on the method, such as {@code @ResponseStatus}, can set them. The result is empty if the method has
     * no such annotation.
     */
    Optional<Response> annotatedHead(int usualStatus, Method method);

    /** Returns whether Quarkus would call the writer's {@code writeResponse} instead of its {@code writeTo}. */
    boolean writesDirectly(Object writer);

    /** Returns the writer that Quarkus would choose. */
    Optional<MessageBodyWriter<Object>> writer(
            Class<?> entity, Type generic, Annotation[] annotations, MediaType mediaType);

    /**
     * Serializes an entity into {@code body} by calling the writer's Quarkus-specific {@code writeResponse} method.
     * Nothing is sent to the client: the writer gets a substitute for the HTTP connection that only collects the body.
     * A writer that needs other features of the connection fails.
     */
    void write(MessageBodyWriter<Object> writer, Object entity, Type generic, MediaType mediaType, OutputStream body)
            throws IOException;
}
