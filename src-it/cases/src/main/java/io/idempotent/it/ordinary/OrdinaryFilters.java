// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ordinary;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.HashMap;
import java.util.Map;
import java.util.logging.Logger;
import java.util.zip.GZIPOutputStream;

import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.GenericEntity;
import jakarta.ws.rs.core.StreamingOutput;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;

/** Holds common providers that hide nothing, each with the annotation that binds it. */
public final class OrdinaryFilters {
    /** The header in which a filter returns a value that is valid for one request, as a nonce or a renewed token is. */
    static final String PER_REQUEST = "Access-Token";

    private OrdinaryFilters() {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface WithCors {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface WithDeclaredCors {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface WithAccessLog {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface WithBodyLog {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface WithGzip {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface WithEnvelope {}

    /** Adds a constant header, and one whose value depends on the request. */
    @Provider
    @WithCors
    public static class Cors implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().add("Access-Control-Allow-Origin", "*");
            response.getHeaders().add(PER_REQUEST, request.getHeaderString("traceparent"));
        }
    }

    /** Adds a constant header, and must be listed in {@code idempotent.http.repeatable-providers}. */
    @Provider
    @WithDeclaredCors
    public static class DeclaredCors implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().add("Access-Control-Allow-Origin", "*");
            response.getHeaders().add(PER_REQUEST, request.getHeaderString("traceparent"));
        }
    }

    /** Logs the status. */
    @Provider
    @WithAccessLog
    public static class AccessLog implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            Logger.getLogger("access").fine(request.getProperty("user") + " got " + response.getStatus());
        }
    }

    /** Logs the entity. */
    @Provider
    @WithBodyLog
    public static class BodyLog implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            Logger.getLogger("bodies").fine(request.getProperty("user") + " got " + response.getEntity());
        }
    }

    /** Wraps a JSON entity, and adds a timestamp. */
    @Provider
    @WithEnvelope
    public static class Envelope implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            Object data = response.getEntity();
            if (data != null
                    && !(data instanceof String || data instanceof byte[] || data instanceof StreamingOutput)) {
                response.setEntity(
                        new GenericEntity<Map<String, Object>>(
                                new HashMap<>(Map.of("data", data, "timestamp", System.nanoTime()))) {});
            }
        }
    }

    /** Compresses every body. */
    @Provider
    @WithGzip
    public static class Gzip implements WriterInterceptor {
        @Override
        public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
            context.getHeaders().putSingle("Content-Encoding", "gzip");
            GZIPOutputStream packed = new GZIPOutputStream(context.getOutputStream());
            context.setOutputStream(packed);
            context.proceed();
            packed.finish();
        }
    }
}
