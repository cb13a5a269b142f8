// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import jakarta.annotation.Priority;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.MediaType;

import io.idempotent.jaxrs.internal.platform.EventLoopRequest;
import io.idempotent.jaxrs.internal.platform.Jersey;
import io.idempotent.jaxrs.internal.platform.Resteasy;
import io.idempotent.jaxrs.internal.platform.ServletBody;
import io.idempotent.jaxrs.internal.platform.Servlets;
import io.idempotent.jaxrs.internal.provider.LeavesEntity;
import io.idempotent.jaxrs.internal.replay.Resource;

/**
 * Reads the bodies of requests, so that the method and the servlet container find what they would find without this
 * library. A servlet container reads a form by itself when its first parameter or part is asked for; whatever reads the body
 * before keeps it from finding any, and whatever comes later finds no body. So the container reads first if the method
 * takes nothing of the body itself.
 */
public final class RequestBody {
    /** Under this name a request has the body that {@link Multipart} has read. */
    private static final String BODY_PROPERTY = "io.idempotent.body";

    private RequestBody() {}

    /** Reads a multipart body before the filters of the runtime do. */
    @Priority(Resteasy.BEFORE_MULTIPART_FILTER)
    @LeavesEntity
    public static final class Multipart implements ContainerRequestFilter, ContainerResponseFilter {
        private final Resource resource;
        private final String keyHeader;
        private final long limit;

        /**
         * For one method.
         *
         * @param resource serves the requests
         * @param keyHeader without it a request is rejected, or is left alone
         * @param limit how many bytes there may be
         */
        public Multipart(Resource resource, String keyHeader, long limit) {
            this.resource = resource;
            this.keyHeader = keyHeader;
            this.limit = limit;
        }

        @Override
        public void filter(ContainerRequestContext request) {
            if (MediaType.MULTIPART_FORM_DATA_TYPE.isCompatible(request.getMediaType())
                    && request.getHeaders().containsKey(keyHeader)
                    && !EventLoopRequest.isOnEventLoop(request)) {
                try {
                    Optional<SpooledBody> body = read(request);
                    request.setProperty(BODY_PROPERTY, body);
                    body.ifPresentOrElse(
                            whole -> whole.giveTo(request),
                            () -> request.setEntityStream(InputStream.nullInputStream()));
                } catch (IOException unread) {
                    request.setProperty(BODY_PROPERTY, unread);
                    request.setEntityStream(InputStream.nullInputStream());
                }
            }
        }

        private Optional<SpooledBody> read(ContainerRequestContext request) throws IOException {
            if (RequestReader.length(request) > limit) {
                return Optional.empty();
            }
            Optional<ServletBody> servlet = Servlets.currentBody();
            if (servlet.isPresent() && !takesBody(resource, Set.of(FormParam.class, BeanParam.class))) {
                Optional<InputStream> parts = servlet.get().parts(request.getMediaType(), limit);
                if (parts.isPresent()) {
                    return SpooledBody.read(parts.get(), limit).map(SpooledBody::rebuilt);
                }
            }
            return SpooledBody.read(request.getEntityStream(), limit);
        }

        /** If a filter of the application, or a rejection, has responded in the method's place. */
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (request.getProperty(BODY_PROPERTY) instanceof Optional<?> stored) {
                stored.map(SpooledBody.class::cast).ifPresent(SpooledBody::close);
            }
        }
    }

    /**
     * Reads a body whole.
     *
     * @param request the request
     * @param resource serves it
     * @param limit how many bytes there may be
     * @return the body; empty if it is longer
     * @throws IOException as {@link SpooledBody#read}, or if the servlet container stopped at the limit
     */
    public static Optional<SpooledBody> read(ContainerRequestContext request, Resource resource, long limit)
            throws IOException {
        Object stored = request.getProperty(BODY_PROPERTY);
        request.removeProperty(BODY_PROPERTY);
        if (stored instanceof IOException unread) {
            throw unread;
        }
        if (stored instanceof Optional<?> body) {
            return body.map(SpooledBody.class::cast);
        }
        if (!MediaType.APPLICATION_FORM_URLENCODED_TYPE.isCompatible(request.getMediaType())) {
            return SpooledBody.read(request.getEntityStream(), limit);
        }
        Optional<ServletBody> servlet = Servlets.currentBody();
        boolean containerReads =
                !takesBody(resource, Jersey.readsFormFromBody(request) ? formArguments(resource) : Set.of());
        if (containerReads && servlet.isPresent()) {
            servlet.get().parseForm(limit);
        }
        Optional<SpooledBody> body = SpooledBody.read(request.getEntityStream(), limit);
        int leftByContainer = containerReads ? Jersey.bytesReadAhead(request) : 0;
        if (servlet.isPresent() && body.isPresent() && body.get().hasAtMost(leftByContainer)) {
            return Optional.of(body.get().followedBy(rebuiltForm(servlet.get(), request)));
        }
        return body;
    }

    /** A form that the container has parsed, as a body. */
    private static byte[] rebuiltForm(ServletBody servlet, ContainerRequestContext request) {
        return FormFields.encoded(
                        servlet.parameters(),
                        request.getUriInfo().getQueryParameters(),
                        new RequestContent(request, 0, Set.of()).charset())
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** The annotations of the arguments that take fields of a form. */
    private static Set<Class<?>> formArguments(Resource resource) {
        boolean hasFormInBean = resource.declarations()
                .flatMap(declared -> Arrays.stream(declared.getParameters()))
                .filter(parameter -> parameter.isAnnotationPresent(BeanParam.class))
                .flatMap(parameter -> Resource.hierarchy(parameter.getType()))
                .flatMap(RequestBody::injectionPoints)
                .anyMatch(point ->
                        point.isAnnotationPresent(FormParam.class) || point.isAnnotationPresent(BeanParam.class));
        return hasFormInBean ? Set.of(FormParam.class, BeanParam.class) : Set.of(FormParam.class);
    }

    private static Stream<AnnotatedElement> injectionPoints(Class<?> type) {
        return Stream.concat(
                Stream.<AnnotatedElement[]>of(type.getDeclaredFields(), type.getDeclaredMethods())
                        .flatMap(Arrays::stream),
                Arrays.stream(type.getDeclaredConstructors())
                        .flatMap(constructor -> Arrays.stream(constructor.getParameters())));
    }

    /**
     * Whether one of a method's arguments is made of the body. JAX-RS annotates all but the body itself, maybe on an
     * interface.
     *
     * @param resource the method
     * @param parts the annotations of arguments that are parts of the body
     */
    private static boolean takesBody(Resource resource, Set<Class<?>> parts) {
        return IntStream.range(0, resource.method().getParameterCount())
                .mapToObj(index -> resource.declarations()
                        .flatMap(declared -> Arrays.stream(declared.getParameterAnnotations()[index]))
                        .<Class<?>>map(Annotation::annotationType)
                        .toList())
                .anyMatch(
                        types -> types.stream().noneMatch(type -> type.getName().startsWith("jakarta.ws.rs."))
                                || !Collections.disjoint(types, parts));
    }
}
