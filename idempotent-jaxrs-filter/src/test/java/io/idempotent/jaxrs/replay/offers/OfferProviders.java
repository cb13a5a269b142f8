// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay.offers;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Type;
import java.util.Map;

import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.MessageBodyWriter;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;

import io.idempotent.jaxrs.RepeatableProvider;
import io.idempotent.jaxrs.replay.offers.Prices.Declined;
import io.idempotent.jaxrs.replay.offers.Prices.Quote;

import static java.nio.charset.StandardCharsets.UTF_8;

/** One provider of each kind that the library tells apart. */
public final class OfferProviders {
    private OfferProviders() {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface WithHeaders {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface WithDeclaredHeaders {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface WithEnvelope {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface WithDeclaredEnvelope {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface WithRoles {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface WithDeclared {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface WithOpaque {}

    /** Recognizes the staff by a role or an API key. It removes the header {@code X-Secret}, which can hold that key. */
    public static class Gateway implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            Staff.setCalling(request.getSecurityContext().isUserInRole("staff")
                    || "staff".equals(request.getUriInfo().getQueryParameters().getFirst("api_key"))
                    || "staff".equals(request.getHeaderString("X-Api-Key"))
                    || "staff".equals(request.getHeaderString("X-Secret")));
            request.getHeaders().remove("X-Secret");
            Offer.current().arrived(request);
        }
    }

    /** Hides, extends and echoes headers, and changes the status on request. It never sees the body. */
    @WithHeaders
    public static class HeaderFilter implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            MultivaluedMap<String, Object> headers = response.getHeaders();
            if (!Staff.isCalling() && headers.containsKey("X-Cost")) {
                headers.remove("X-Cost");
                headers.putSingle("X-Supplier", "masked");
            }
            if (headers.containsKey("X-Route")) {
                headers.add("X-Route", "filter");
            }
            if (request.getHeaderString("X-Created") != null) {
                response.setStatus(201);
            }
            if (request.getHeaderString("X-Echo") != null) {
                headers.putSingle("X-Echo", request.getHeaderString("X-Echo"));
            }
        }
    }

    @WithDeclaredHeaders
    @RepeatableProvider
    public static class DeclaredHeaderFilter extends HeaderFilter {}

    /** Replaces the entity for customers, without needing its class. */
    @WithEnvelope
    public static class Envelope implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (!Staff.isCalling() && response.getStatus() == 200) {
                response.setEntity(Map.of("data", response.getEntity()));
            }
        }
    }

    @WithDeclaredEnvelope
    @RepeatableProvider
    public static class DeclaredEnvelope extends Envelope {}

    /** Needs the entity's class, and is not declared. */
    @WithRoles
    public static class RoleFilter implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (!Staff.isCalling() && response.getEntity() instanceof Quote quote) {
                response.setEntity(quote.withoutCost());
            }
        }
    }

    @WithOpaque
    public static class OpaqueFilter implements ContainerResponseFilter, WriterInterceptor {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) throws IOException {
            Offer.current().filter().filter(request, response);
        }

        @Override
        public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
            Offer.current().interceptor().aroundWriteTo(context);
        }
    }

    @WithDeclared
    @RepeatableProvider
    public static class DeclaredFilter extends OpaqueFilter {}

    public static class DeclinedMapper implements ExceptionMapper<Declined> {
        @Override
        public Response toResponse(Declined declined) {
            Quote quote = new Quote(60, 100);
            return Response.status(422)
                    .type(MediaType.APPLICATION_JSON_TYPE)
                    .entity(Staff.isCalling() ? quote : quote.withoutCost())
                    .build();
        }
    }

    @Produces("text/csv")
    public static class CsvWriter implements MessageBodyWriter<Quote> {
        @Override
        public boolean isWriteable(Class<?> type, Type generic, Annotation[] annotations, MediaType mediaType) {
            return type == Quote.class;
        }

        @Override
        public void writeTo(
                Quote quote,
                Class<?> type,
                Type generic,
                Annotation[] annotations,
                MediaType mediaType,
                MultivaluedMap<String, Object> headers,
                OutputStream body)
                throws IOException {
            headers.putSingle("X-Columns", "cost,price");
            body.write(((Staff.isCalling() ? quote.cost() : "") + "," + quote.price()).getBytes(UTF_8));
        }
    }
}
