// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.lang.reflect.Method;
import java.security.Principal;
import java.util.List;
import java.util.Optional;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.SecurityContext;

import org.jspecify.annotations.Nullable;

/**
 * Adds the request's identity to the {@code SecurityContext} of RESTEasy Classic on {@code quarkus-undertow}. That
 * context asks the servlet container, which never learns of a lazy authentication, not even of one for
 * {@code @RolesAllowed}.
 */
@Workaround(product = "RESTEasy Classic on Quarkus", versions = "3.33", test = "LoginsIT#quarkusLazyWithServlets")
record IdentityContext(SecurityContext servlet) implements SecurityContext {
    private static final String OF_SERVLET = "org.jboss.resteasy.plugins.server.servlet.ServletSecurityContext";

    /** Returns any other context unchanged, because an application's own context decides who the user is. */
    static SecurityContext around(SecurityContext security) {
        return isOfServlet(security) ? new IdentityContext(security) : security;
    }

    /** Replaces the request's context, because a resource method gets a proxy of it that {@link #around} cannot recognize. */
    static void install(ContainerRequestContext request) {
        Optional.ofNullable(request.getSecurityContext())
                .filter(IdentityContext::isOfServlet)
                .map(IdentityContext::new)
                .ifPresent(request::setSecurityContext);
    }

    private static boolean isOfServlet(SecurityContext security) {
        return security.getClass().getName().equals(OF_SERVLET);
    }

    @Override
    public @Nullable Principal getUserPrincipal() {
        return Optional.ofNullable(servlet.getUserPrincipal())
                .or(() -> findUser().map(user -> (Principal) LazyAuthentication.call(user, "getPrincipal")))
                .orElse(null);
    }

    @Override
    public boolean isUserInRole(String role) {
        if (servlet.getUserPrincipal() != null) {
            return servlet.isUserInRole(role);
        }
        return findUser().filter(user -> hasRole(user, role)).isPresent();
    }

    @Override
    public boolean isSecure() {
        return servlet.isSecure();
    }

    @Override
    public @Nullable String getAuthenticationScheme() {
        return servlet.getAuthenticationScheme();
    }

    private static Optional<Object> findUser() {
        return LazyAuthentication.awaitIdentity()
                .filter(identity -> !(Boolean) LazyAuthentication.call(identity, "isAnonymous"));
    }

    private static boolean hasRole(Object identity, String role) {
        Method hasRole = Reflection.method(identity.getClass(), List.of("hasRole"), String.class)
                .orElseThrow();
        return Boolean.TRUE.equals(Reflection.invoke(hasRole, identity, role));
    }
}
