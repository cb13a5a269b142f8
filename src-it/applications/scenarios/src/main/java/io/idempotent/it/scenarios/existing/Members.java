// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.existing;

import java.time.LocalDate;
import java.util.Map;
import java.util.NoSuchElementException;

import jakarta.enterprise.context.RequestScoped;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Application;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

/** An application that does not know the library. Its responses depend on the server's choice of providers. */
@Path("members")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class Members {
    @GET
    public Member first() {
        return new Member();
    }

    @GET
    @Path("missing")
    public Member missing() {
        throw new NoSuchElementException();
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public Member add(@Valid Member member) {
        return member;
    }

    public static class Member {
        @NotBlank
        public String name = "ann";

        @JsonbTransient
        public String passwordHash = "x1";

        public LocalDate since = LocalDate.of(2026, 1, 2);

        @Override
        public String toString() {
            return name;
        }
    }

    @Provider
    public static class NotFound implements ExceptionMapper<NoSuchElementException> {
        @Override
        public Response toResponse(NoSuchElementException missing) {
            return Response.status(404)
                    .entity(Map.of("left", LocalDate.of(2026, 3, 4)))
                    .type(MediaType.APPLICATION_JSON)
                    .build();
        }
    }

    @ApplicationPath("api")
    public static class Api extends Application {}
}
