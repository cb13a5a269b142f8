// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.security.Principal;
import java.util.Optional;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.spi.PrincipalResolver;

/** Makes a request with the header {@code X-User: guest} anonymous. {@link Shop} gives every request a principal. */
public final class Guests {
    private static final String GUEST = "guest";

    private Guests() {}

    @Alternative
    @Priority(1)
    @ApplicationScoped
    public static class Members implements PrincipalResolver {
        @Override
        public Optional<String> principal() {
            return new Shop.Callers().principal().filter(name -> !name.equals(GUEST));
        }
    }

    @Provider
    @Priority(Priorities.AUTHENTICATION + 1)
    public static class Logout implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            if (GUEST.equals(request.getHeaderString("X-User"))) {
                request.setSecurityContext(new Nobody());
            }
        }
    }

    private static final class Nobody implements SecurityContext {
        @Override
        public Principal getUserPrincipal() {
            return null;
        }

        @Override
        public boolean isUserInRole(String role) {
            return false;
        }

        @Override
        public boolean isSecure() {
            return true;
        }

        @Override
        public String getAuthenticationScheme() {
            return null;
        }
    }
}
