// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.existing;

import java.security.Principal;

import jakarta.enterprise.context.RequestScoped;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.config.PropertyNamingStrategy;
import jakarta.json.bind.serializer.JsonbSerializer;
import jakarta.json.bind.serializer.SerializationContext;
import jakarta.json.stream.JsonGenerator;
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
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.ext.ContextResolver;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.jaxrs.RepeatableProvider;

/** A resource whose providers hide a card's number from everybody, and a rejection's reason from all but the admin. */
@Path("cards")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class Cards {
    @GET
    public String ready() {
        return "{}";
    }

    @POST
    @Transactional
    @Idempotent(type = KeyType.HEADER)
    public Response add() {
        return Response.ok(new Card()).build();
    }

    @POST
    @Path("{id}")
    @Transactional
    @Idempotent(key = "#{id}", replayOn = Declined.class)
    public Response pay(@PathParam("id") String id) {
        throw new Declined("secret");
    }

    public static class Card {
        public Pan cardNumber = new Pan();
    }

    public static class Pan {
        public String digits = "secret";
    }

    public static class Declined extends RuntimeException {
        private static final long serialVersionUID = 1;

        public Declined(String reason) {
            super(reason);
        }
    }

    @RepeatableProvider
    public static class Mask implements JsonbSerializer<Pan> {
        @Override
        public void serialize(Pan pan, JsonGenerator generator, SerializationContext context) {
            generator.write("***");
        }
    }

    @Provider
    @RepeatableProvider
    public static class MaskingJson implements ContextResolver<Jsonb> {
        @Override
        public Jsonb getContext(Class<?> type) {
            return JsonbBuilder.create(new JsonbConfig()
                    .withPropertyNamingStrategy(PropertyNamingStrategy.LOWER_CASE_WITH_UNDERSCORES)
                    .withSerializers(new Mask()));
        }
    }

    @Provider
    public static class DeclinedMapper implements ExceptionMapper<Declined> {
        @Context
        SecurityContext security;

        @Override
        public Response toResponse(Declined declined) {
            return Response.status(402)
                    .entity(security.isUserInRole("admin") ? declined.getMessage() : "declined")
                    .build();
        }
    }

    @Provider
    @PreMatching
    public static class Login implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            request.setSecurityContext(new User(request.getHeaderString("X-User")));
        }
    }

    private record User(String name) implements SecurityContext {
        @Override
        public Principal getUserPrincipal() {
            return () -> name;
        }

        @Override
        public boolean isUserInRole(String role) {
            return role.equals(name);
        }

        @Override
        public boolean isSecure() {
            return false;
        }

        @Override
        public String getAuthenticationScheme() {
            return BASIC_AUTH;
        }
    }

    /** Hides a response from the library, as a crash after the commit does. */
    @Provider
    @RepeatableProvider
    public static class Crash implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (request.getHeaderString("X-Crash") != null) {
                request.removeProperty("io.idempotent.jaxrs.answer");
            }
        }
    }
}
