// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import java.util.Map;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;

/** The application's own authentication, which sets no {@code SecurityContext}. It has two users to try it with. */
@Provider
@Priority(Priorities.AUTHENTICATION)
@ApplicationScoped
public class ApiKeys implements ContainerRequestFilter {
    private static final Map<String, String> USERS = Map.of("secret-of-ann", "ann", "secret-of-bob", "bob");

    @Inject
    Login login;

    @Override
    public void filter(ContainerRequestContext request) {
        String apiKey = request.getHeaderString("X-Api-Key");
        if (apiKey == null) {
            return;
        }
        if (USERS.containsKey(apiKey)) {
            login.setUserId(USERS.get(apiKey));
        } else {
            request.abortWith(Response.status(401).build());
        }
    }
}
