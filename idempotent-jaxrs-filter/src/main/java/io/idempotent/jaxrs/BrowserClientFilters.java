// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;

import jakarta.annotation.Priority;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.StreamingOutput;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;

import io.idempotent.jaxrs.internal.platform.DirectWriters;
import io.idempotent.jaxrs.internal.provider.LeavesEntity;
import io.idempotent.jaxrs.internal.replay.Resource;
import io.idempotent.jaxrs.internal.replay.ResponsePipeline;
import org.jspecify.annotations.Nullable;

/**
 * Takes the browser client out of the envelope in which an application wraps all its entities. The application's
 * filters still run, so their headers, rejections and compression apply. A static copy of the script would have another
 * URL, which the application path "/" hides.
 */
final class BrowserClientFilters {
    private static final String SCRIPT = BrowserClientFilters.class.getName();

    private BrowserClientFilters() {}

    static void register(Resource resource, FeatureContext context) {
        if (resource.type() != BrowserClientResource.class
                || context.getConfiguration().isRegistered(BeforeFilters.class)) {
            return;
        }
        context.register(new BeforeFilters());
        context.register(new AfterFilters());
        if (!DirectWriters.areUsedBy(context)) {
            context.register(new BeforeWriter());
        }
    }

    private static boolean isBinary(@Nullable Object entity) {
        return entity instanceof byte[] || entity instanceof InputStream || entity instanceof StreamingOutput;
    }

    private static MediaType scriptType() {
        return MediaType.valueOf(BrowserClientResource.MEDIA_TYPE);
    }

    @Priority(ResponsePipeline.INNERMOST)
    @LeavesEntity
    private static final class BeforeFilters implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (response.getEntity() instanceof byte[] script && scriptType().isCompatible(response.getMediaType())) {
                request.setProperty(SCRIPT, script);
            }
        }
    }

    @Priority(ResponsePipeline.OUTERMOST)
    @LeavesEntity
    private static final class AfterFilters implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (response.getStatus() == 304) {
                // A browser would apply the envelope's type to its cached copy.
                response.setEntity(null);
                response.getHeaders().remove(HttpHeaders.CONTENT_TYPE);
            } else if (response.getStatus() != 200) {
                request.removeProperty(SCRIPT);
            } else if (request.getProperty(SCRIPT) instanceof byte[] script && !isCompressed(response)) {
                response.setEntity(script, new Annotation[0], scriptType());
            }
        }

        private static boolean isCompressed(ContainerResponseContext response) {
            return isBinary(response.getEntity()) && response.getHeaders().containsKey(HttpHeaders.CONTENT_ENCODING);
        }
    }

    @Priority(ResponsePipeline.INNERMOST)
    @LeavesEntity
    private static final class BeforeWriter implements WriterInterceptor {
        @Override
        public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
            if (context.getProperty(SCRIPT) instanceof byte[] script && !isBinary(context.getEntity())) {
                context.setEntity(script);
                context.setType(byte[].class);
                context.setGenericType(byte[].class);
                context.setMediaType(scriptType());
                context.getHeaders().putSingle(HttpHeaders.CONTENT_TYPE, scriptType());
            }
            context.proceed();
        }
    }
}
