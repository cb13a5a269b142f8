// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.crash.node.upgrade;

import java.security.Principal;
import java.util.Map;
import java.util.Set;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.ext.Provider;

import org.eclipse.microprofile.jwt.JsonWebToken;
import org.jspecify.annotations.Nullable;

/** Believes a header that says who the caller is. */
@Provider
@PreMatching
public class Login implements ContainerRequestFilter {
    public static final String HEADER = "X-Caller";

    /** The values of the header. A request without it is a guest's. */
    public enum Caller {
        GUEST,
        USER,
        USER_WITH_JWT
    }

    @Override
    public void filter(ContainerRequestContext request) {
        String header = request.getHeaderString(HEADER);
        Caller caller = header == null ? Caller.GUEST : Caller.valueOf(header);
        if (caller != Caller.GUEST) {
            Principal user = caller == Caller.USER ? () -> "ann" : new Token("bob");
            request.setSecurityContext(new Authenticated(user));
        }
    }

    private record Token(String name) implements JsonWebToken {
        private static final Map<String, String> CLAIMS = Map.of("iss", "https://login.example", "sub", "17");

        @Override
        public String getName() {
            return name;
        }

        @Override
        public Set<String> getClaimNames() {
            return CLAIMS.keySet();
        }

        @Override
        @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The interface has this signature.
        public <T> @Nullable T getClaim(String claim) {
            return (T) CLAIMS.get(claim);
        }
    }

    private record Authenticated(Principal user) implements SecurityContext {
        @Override
        public Principal getUserPrincipal() {
            return user;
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
            return HEADER;
        }
    }
}
