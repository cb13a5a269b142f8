// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.existing;

import jakarta.enterprise.context.RequestScoped;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Application;

import com.fasterxml.jackson.annotation.JsonIgnore;
import org.jspecify.annotations.Nullable;

/** Its annotation makes WildFly choose Jackson for an application, even without Redisson. */
@Path("users")
@RequestScoped
@Produces("application/json")
public class JacksonUsers {
    @GET
    public User first() {
        return new User();
    }

    @POST
    @Consumes("application/json")
    public User add(User user) {
        return user;
    }

    public static class User {
        public String name = "ann";
        public @Nullable String nickname;

        @JsonIgnore
        public String passwordHash = "x1";
    }

    @ApplicationPath("api")
    public static class Api extends Application {}
}
