// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
import java.util.Optional;

import jakarta.annotation.security.DenyAll;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.inject.Instance;
import jakarta.ws.rs.container.ContainerRequestContext;

import io.idempotent.internal.bridge.BeanChoice;
import io.idempotent.jaxrs.ReplayAuthorizer;
import io.idempotent.jaxrs.internal.caller.Sender;
import io.idempotent.jaxrs.internal.platform.Quarkus;

/**
 * Checks whether the current caller may get a replay. Some servers enforce security annotations such as
 * {@code @RolesAllowed} only when the method is invoked, which does not happen for a duplicate.
 */
final class ReplayAccessCheck {
    private final Optional<ReplayAuthorizer> authorizer;

    /**
     * Creates the check.
     *
     * @param authorizer the application's additional check, if it has one
     */
    ReplayAccessCheck(Optional<ReplayAuthorizer> authorizer) {
        this.authorizer = authorizer;
    }

    /** Creates the check with the application's {@link ReplayAuthorizer} bean, if there is one. */
    static ReplayAccessCheck ofApplication() {
        Instance<ReplayAuthorizer> found = BeanChoice.of(ReplayAuthorizer.class);
        return new ReplayAccessCheck(found.isUnsatisfied() ? Optional.empty() : Optional.of(found.get()));
    }

    /**
     * Returns whether the security annotations and the application's authorizer allow the caller a replay.
     *
     * @param request the caller's request
     * @param resource the resource method
     * @return false if the request must be rejected with 403
     */
    boolean allows(ContainerRequestContext request, Resource resource) {
        boolean annotationsAllow = resource.securedBy()
                .filter(ReplayAccessCheck::isDecided)
                .findFirst()
                .map(place -> isAllowed(place, Sender.of(request)))
                .orElse(true);
        if (!annotationsAllow) {
            return false;
        }
        return authorizer
                .map(asked -> asked.mayReplay(request, resource.method()))
                .orElse(true);
    }

    private static boolean isDecided(AnnotatedElement place) {
        return place.isAnnotationPresent(DenyAll.class)
                || place.isAnnotationPresent(RolesAllowed.class)
                || place.isAnnotationPresent(PermitAll.class)
                || Arrays.stream(place.getAnnotations()).anyMatch(own -> Quarkus.requiresAuthentication(own));
    }

    private static boolean isAllowed(AnnotatedElement place, Sender sender) {
        RolesAllowed roles = place.getAnnotation(RolesAllowed.class);
        return !place.isAnnotationPresent(DenyAll.class)
                && (roles == null
                        || Arrays.stream(roles.value())
                                .flatMap(value -> Quarkus.roles(value))
                                .anyMatch(sender::hasRole));
    }
}
