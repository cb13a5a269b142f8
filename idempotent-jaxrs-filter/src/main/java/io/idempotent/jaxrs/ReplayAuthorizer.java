// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.lang.reflect.Method;

import jakarta.ws.rs.container.ContainerRequestContext;

/**
 * Rejects a replay that the library would give. It cannot grant one: another caller gets a response only from a
 * {@code shared} operation. The resource method does not run for a replay, so its own
 * permission checks are skipped. The library checks {@code @RolesAllowed} and {@code @DenyAll} even without an
 * authorizer. Provide the authorizer as a CDI bean. Implementations must be thread-safe.
 *
 * <p>Under {@code shared}, another user gets a copy of the entity that is deserialized from the stored body, so make
 * its class the method's return type. If a getter then writes something else, that user gets 409 {@code answer-gone},
 * unless the entity's classes have {@link RepeatableProvider}.
 */
@FunctionalInterface
public interface ReplayAuthorizer {

    /**
     * Returns whether the stored response may be replayed to the current caller.
     *
     * @param request the duplicate request
     * @param method the resource method that gave the response
     * @return true to allow the replay, or false to reject the request with 403
     */
    boolean mayReplay(ContainerRequestContext request, Method method);
}
