// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.jaxrs.testing.Database;

/** An application as companies have them: with a contract that was generated, and layers of its own around each response. */
public final class Company {
    private Company() {}

    /** A customer with something that no client may see. */
    public static class Customer {
        private final long number;

        public Customer(long number) {
            this.number = number;
        }

        public long getNumber() {
            return number;
        }

        @JsonbTransient
        public String getPassword() {
            return "secret";
        }
    }

    /** Generated: all that JAX-RS must know of the methods stands here. */
    public interface Customers {
        @POST
        @Path("result")
        @Produces("application/json")
        Customer result(String body);

        @POST
        @Path("response")
        @Produces("application/json")
        Response response(String body);
    }

    /** Written by hand, for all customers. */
    public abstract static class Base implements Customers {
        @Inject
        Database database;

        @Override
        public Customer result(String body) {
            return read(Desk.effect(database, "customers"));
        }

        @GET
        @Path("{number}")
        @Produces("application/json")
        public Customer read(@PathParam("number") long number) {
            return new Customer(number);
        }

        /** Has the name of another one, which is no matter where both only read. */
        @GET
        @Produces("application/json")
        public List<Customer> read() {
            return List.of(read(1));
        }

        @Override
        public Response response(String body) {
            return created().link("/self", "self").build();
        }

        /** Serves no request itself: an annotation on the class does not mean it. */
        protected Response.ResponseBuilder created() {
            return Response.status(201).entity(new Customer(Desk.effect(database, "customers")));
        }
    }

    /** The annotation is on the class, the methods above it. */
    @Path("customers")
    @ApplicationScoped
    @Transactional
    @Idempotent(type = KeyType.HEADER)
    public static class CustomerResource extends Base {}

    /** Generated, too: the path of the class stands here. */
    @Path("clerks")
    public interface Clerks extends Customers {}

    /** Written once, for whatever can be made. */
    public interface Making<T> {
        @POST
        @Path("made")
        @Produces("application/json")
        Response make(T thing);
    }

    /** The annotation is on one method. */
    @ApplicationScoped
    @Transactional
    public static class ClerkResource extends Base implements Clerks {
        @Inject
        CustomerResource customers;

        @Override
        @Idempotent(type = KeyType.HEADER)
        public Response response(String body) {
            return Response.fromResponse(super.response(body))
                    .header("X-Customers", customers.read().size())
                    .build();
        }
    }

    /** What the method is for stands on a generic interface. */
    @Path("orders")
    @ApplicationScoped
    @Transactional
    public static class OrderResource implements Making<Desk.Order> {
        @Inject
        Database database;

        @Override
        @Idempotent(type = KeyType.HEADER)
        public Response make(Desk.Order order) {
            return Response.status(201)
                    .entity(new Customer(Desk.effect(database, order.article())))
                    .build();
        }
    }

    /** Without a priority, as most are. Each layer is there where a request asks for it. */
    public static class Layers implements ContainerRequestFilter, ContainerResponseFilter, WriterInterceptor {
        static final String HEADER = "X-Layer";

        private static boolean isAsked(ContainerRequestContext request, String layer) {
            return layer.equals(request.getHeaderString(HEADER));
        }

        @Override
        public void filter(ContainerRequestContext request) {
            Optional.ofNullable(request.getHeaderString(HEADER)).ifPresent(layer -> request.setProperty(HEADER, layer));
            if (isAsked(request, "suspended")) {
                request.abortWith(Response.status(403).build());
            }
        }

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (isAsked(request, "envelope")) {
                response.setEntity(
                        Map.of("data", response.getEntity()), new Annotation[0], MediaType.APPLICATION_JSON_TYPE);
            }
            if (isAsked(request, "link")) {
                response.getHeaders().add("Link", "</help>; rel=\"help\"");
            }
        }

        @Override
        public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
            if ("gzip".equals(context.getProperty(HEADER))) {
                context.getHeaders().putSingle("Content-Encoding", "gzip");
                // The runtime closes it.
                context.setOutputStream(new GZIPOutputStream(context.getOutputStream()));
            }
            if ("prefix".equals(context.getProperty(HEADER))) {
                OutputStream client = context.getOutputStream();
                client.write(")]}',\n".getBytes(StandardCharsets.US_ASCII));
            }
            context.proceed();
        }
    }
}
