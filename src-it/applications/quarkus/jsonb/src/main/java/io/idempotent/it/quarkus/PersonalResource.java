// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import java.security.Principal;
import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.Durability;
import io.idempotent.Idempotent;

/** Scopes its keys to a user whom only a JAX-RS filter knows. */
@Path("personal")
@ApplicationScoped
public class PersonalResource {

    /**
     * Is final, because Quarkus removes that modifier from an intercepted method.
     *
     * @param order the key
     * @return a new id for each run
     */
    @POST
    @Path("{order}")
    @Produces("text/plain")
    @Idempotent(name = "personal", key = "#{order}", includePrincipal = true, durability = Durability.VOLATILE)
    public final String order(@PathParam("order") String order) {
        return UUID.randomUUID().toString();
    }

    /** Authenticates the user in the header {@code X-Member}. */
    @Provider
    public static class Login implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            String member = request.getHeaderString("X-Member");
            if (member != null) {
                request.setSecurityContext(new Member(member));
            }
        }
    }

    private record Member(String name) implements SecurityContext {
        @Override
        public Principal getUserPrincipal() {
            return () -> name;
        }

        @Override
        public boolean isUserInRole(String role) {
            return false;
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
}
