// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios;

import java.security.Principal;
import java.util.Objects;
import java.util.Optional;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.spi.PrincipalResolver;

/**
 * Every caller is logged in as the tester, in a role of that name: who calls is not what servers differ in. Callers without
 * login are known by a header; only the server names them, each in its own way.
 */
@Provider
@ApplicationScoped
@Priority(Priorities.AUTHENTICATION)
public class Tester implements ContainerRequestFilter, ContainerResponseFilter {
    private static final String NAME = "tester";
    private static final ThreadLocal<Boolean> IS_STRANGER = new ThreadLocal<>();
    private static final ThreadLocal<String> USER = ThreadLocal.withInitial(() -> NAME);

    /** For the server. */
    public Tester() {
        // What is known of a request is known of its thread.
    }

    /** Also names the callers of Java methods. */
    @ApplicationScoped
    public static class Resolver implements PrincipalResolver {
        @Override
        public Optional<String> principal() {
            return Boolean.TRUE.equals(IS_STRANGER.get()) ? Optional.empty() : Optional.of(USER.get());
        }
    }

    @Override
    public void filter(ContainerRequestContext request) {
        USER.set(Objects.requireNonNullElse(request.getHeaderString("X-User"), NAME));
        if (request.getHeaderString("X-Stranger") == null) {
            IS_STRANGER.remove();
            request.setSecurityContext(new Login(USER.get()));
        } else {
            IS_STRANGER.set(true);
        }
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        USER.remove();
    }

    private record Login(String user) implements SecurityContext {
        @Override
        public Principal getUserPrincipal() {
            return () -> user;
        }

        @Override
        public boolean isUserInRole(String role) {
            return role.equals(NAME);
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
