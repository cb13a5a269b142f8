// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.logins;

import java.security.Principal;
import java.util.Optional;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.ext.Provider;

/** The application's own login. It follows Helidon's filter, which replaces any earlier {@code SecurityContext}. */
@Provider
@Priority(Priorities.AUTHENTICATION + 1)
@ApplicationScoped
public class ApiKeyFilter implements ContainerRequestFilter {
    public static final String HEADER = "X-Api-Key";

    @Override
    public void filter(ContainerRequestContext request) {
        logIn(request);
    }

    /** Does the same earlier, because Quarkus checks roles before the filters of a method run. */
    @Provider
    @PreMatching
    @Priority(Priorities.AUTHENTICATION)
    @ApplicationScoped
    public static class BeforeMatching implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            logIn(request);
        }
    }

    private static void logIn(ContainerRequestContext request) {
        Optional.ofNullable(request.getHeaderString(HEADER))
                .flatMap(Account::withPassword)
                .ifPresent(account -> request.setSecurityContext(new LoggedIn(account)));
    }

    private record LoggedIn(Account account) implements SecurityContext {
        @Override
        public Principal getUserPrincipal() {
            return account::userName;
        }

        @Override
        public boolean isUserInRole(String role) {
            return account.roles().contains(role);
        }

        @Override
        public boolean isSecure() {
            return false;
        }

        @Override
        public String getAuthenticationScheme() {
            return HEADER;
        }
    }
}
