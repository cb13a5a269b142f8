// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.io.ByteArrayInputStream;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.NewCookie;
import jakarta.ws.rs.core.Response;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;
import io.idempotent.it.hidden.Disturbances;
import io.idempotent.it.hidden.Hiders;

/** Has methods whose responses hide nothing, behind no provider or a harmless one. */
@Produces("application/json")
public abstract class Receipts {
    public record Receipt(String number) {}

    @RepeatableProvider
    public record DeclaredReceipt(String number) {}

    public record Roles(Set<String> names) {}

    public enum Level {
        FREE,
        PAID
    }

    /** The analysis takes this class for opaque, because its getter reads a static set. */
    public static class Plan {
        private static final Set<Level> FREE = EnumSet.of(Level.FREE);

        public Level level = Level.FREE;

        public boolean isFree() {
            return FREE.contains(level);
        }
    }

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface WithCors {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface WithDeclaredCors {}

    @WithCors
    public static class Cors implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().putSingle("Access-Control-Allow-Origin", "*");
            response.getHeaders().add("Set-Cookie", "ofFilter=1");
        }
    }

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Last {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface InTransaction {}

    @InTransaction
    public static class OuterTransaction extends Cuts.OuterTransaction {}

    @Last
    @Priority(-100)
    public static class LastFilter implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().remove("X-Salary");
        }
    }

    @WithDeclaredCors
    @RepeatableProvider
    public static class DeclaredCors implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().putSingle("Access-Control-Allow-Origin", "*");
        }
    }

    @POST
    @Path("entity")
    public Receipt entity(@HeaderParam("Idempotency-Key") String id) {
        return new Receipt("1");
    }

    @POST
    @Path("map")
    public Map<String, String> map(@HeaderParam("Idempotency-Key") String id) {
        return Map.of("number", "1");
    }

    @POST
    @Path("response")
    public Response response(@HeaderParam("Idempotency-Key") String id) {
        return Response.ok(new Receipt("1")).build();
    }

    @POST
    @Path("stream")
    public Response stream(@HeaderParam("Idempotency-Key") String id) {
        return Response.ok(new ByteArrayInputStream("{}".getBytes(StandardCharsets.UTF_8)))
                .build();
    }

    @POST
    @Path("plan")
    public Plan plan(@HeaderParam("Idempotency-Key") String id) {
        return new Plan();
    }

    @POST
    @Path("logged")
    @Hiders.Opaque
    public Receipt logged(@HeaderParam("Idempotency-Key") String id) {
        return new Receipt("1");
    }

    @POST
    @Path("loggedResponse")
    @Hiders.Opaque
    public Response loggedResponse(@HeaderParam("Idempotency-Key") String id) {
        return Response.ok(new Receipt("1")).build();
    }

    @POST
    @Path("cors")
    @WithCors
    public Response cors(@HeaderParam("Idempotency-Key") String id) {
        return Response.ok(new Receipt("1")).build();
    }

    /** The order of its members is lost when the body is deserialized. */
    @POST
    @Path("corsMap")
    @WithCors
    public Response corsMap(@HeaderParam("Idempotency-Key") String id) {
        Map<String, Object> ordered = new LinkedHashMap<>();
        List.of("status", "id", "received", "n").forEach(name -> ordered.put(name, name.length()));
        return Response.ok(ordered).build();
    }

    @POST
    @Path("roles")
    public Roles roles(@HeaderParam("Idempotency-Key") String id) {
        return new Roles(new LinkedHashSet<>(List.of("z", "a", "m", "b")));
    }

    @POST
    @Path("corsStatus")
    @WithCors
    public Response corsStatus(@HeaderParam("Idempotency-Key") String id) {
        return Response.accepted().build();
    }

    @POST
    @Path("declaredCors")
    @WithDeclaredCors
    public Response declaredCors(@HeaderParam("Idempotency-Key") String id) {
        return Response.ok(new Receipt("1")).build();
    }

    @POST
    @Path("allDeclared")
    @WithDeclaredCors
    public DeclaredReceipt allDeclared(@HeaderParam("Idempotency-Key") String id) {
        return new DeclaredReceipt("1");
    }

    @POST
    @Path("last")
    @Last
    public Receipt last(@HeaderParam("Idempotency-Key") String id) {
        return new Receipt("1");
    }

    @POST
    @Path("cookie")
    public Response cookie(@HeaderParam("Idempotency-Key") String id) {
        return Response.status(201)
                .cookie(new NewCookie.Builder("login").value("SECRET").build())
                .build();
    }

    @Path("receipts/header")
    @ApplicationScoped
    @Transactional
    @Idempotent(type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW)
    public static class ByHeader extends Receipts {}

    @Path("receipts/argument")
    @ApplicationScoped
    @Transactional
    @Idempotent(key = "#{id}")
    public static class ByArgument extends Receipts {
        @POST
        @Path("corsListed")
        @WithCors
        @Idempotent(key = "#{id}", replayStatuses = 402)
        public Response corsListed(@HeaderParam("Idempotency-Key") String id) {
            throw new WebApplicationException(Response.status(402)
                    .type("application/json")
                    .entity(new Receipt("none"))
                    .build());
        }
    }

    /** Has a short lease, after which a node that has not stored its response counts as dead. */
    @Path("receipts/leased")
    @ApplicationScoped
    @Produces("application/json")
    @Disturbances.Disturbed
    @WithCors
    public static class Leased {
        @POST
        @Path("header")
        @Transactional
        @Idempotent(type = KeyType.HEADER, lease = "5s")
        public Receipt header() {
            return new Receipt("1");
        }

        @POST
        @Path("argument")
        @Transactional
        @Idempotent(key = "#{id}", lease = "5s")
        public Receipt argument(@HeaderParam("Idempotency-Key") String id) {
            return new Receipt("1");
        }

        @POST
        @Path("opaque")
        @Hiders.Opaque
        @Transactional
        @Idempotent(key = "#{id}", lease = "5s")
        public Receipt opaque(@HeaderParam("Idempotency-Key") String id) {
            return new Receipt("1");
        }

        @POST
        @Path("laterHeader")
        @InTransaction
        @Idempotent(type = KeyType.HEADER, lease = "5s", recovery = Recovery.RETRY)
        public CompletionStage<Receipt> laterHeader() {
            return CompletableFuture.completedFuture(new Receipt("1"));
        }

        @POST
        @Path("laterArgument")
        @InTransaction
        @Idempotent(key = "#{id}", lease = "5s", recovery = Recovery.RETRY)
        public CompletionStage<Receipt> laterArgument(@HeaderParam("Idempotency-Key") String id) {
            return CompletableFuture.completedFuture(new Receipt("1"));
        }
    }
}
