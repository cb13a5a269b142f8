// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
import java.util.Optional;

import jakarta.annotation.security.DenyAll;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.SecurityContext;

import io.idempotent.jaxrs.ReplayAuthorizer;
import io.idempotent.jaxrs.internal.platform.Quarkus;

/**
 * Whether a caller may still have a response. Some servers check what a resource declares where it is called, and a duplicate
 * does not call it.
 */
final class ReplayAccessCheck {
    private final Optional<ReplayAuthorizer> authorizer;

    /**
     * A check.
     *
     * @param authorizer what the application says itself
     */
    ReplayAccessCheck(Optional<ReplayAuthorizer> authorizer) {
        this.authorizer = authorizer;
    }

    /** The check with the application's authorizer, if it has one. */
    static ReplayAccessCheck ofApplication() {
        Instance<ReplayAuthorizer> found = CDI.current().select(ReplayAuthorizer.class, Any.Literal.INSTANCE);
        return new ReplayAccessCheck(found.isUnsatisfied() ? Optional.empty() : Optional.of(found.get()));
    }

    /**
     * Whether the caller may have a response of a method.
     *
     * @param request the caller's
     * @param resource the method
     * @return false for 403
     */
    boolean allows(ContainerRequestContext request, Resource resource) {
        return resource.securedBy()
                        .filter(ReplayAccessCheck::isDecided)
                        .findFirst()
                        .map(place -> isAllowed(place, request.getSecurityContext()))
                        .orElse(true)
                && authorizer
                        .map(asked -> asked.mayReplay(request, resource.method()))
                        .orElse(true);
    }

    private static boolean isDecided(AnnotatedElement place) {
        return place.isAnnotationPresent(DenyAll.class)
                || place.isAnnotationPresent(RolesAllowed.class)
                || place.isAnnotationPresent(PermitAll.class)
                || Arrays.stream(place.getAnnotations()).anyMatch(own -> Quarkus.requiresAuthentication(own));
    }

    private static boolean isAllowed(AnnotatedElement place, SecurityContext caller) {
        RolesAllowed roles = place.getAnnotation(RolesAllowed.class);
        return !place.isAnnotationPresent(DenyAll.class)
                && (roles == null
                        || Arrays.stream(roles.value())
                                .flatMap(value -> Quarkus.roles(value))
                                .anyMatch(role -> isIn(role, caller)));
    }

    /** Every authenticated caller has the role {@code **}; not every runtime says so. */
    private static boolean isIn(String role, SecurityContext caller) {
        return role.equals("**") ? caller.getUserPrincipal() != null : caller.isUserInRole(role);
    }
}
