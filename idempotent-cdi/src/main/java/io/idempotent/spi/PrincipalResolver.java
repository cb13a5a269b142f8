// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.util.Optional;

import io.idempotent.Idempotent;

/**
 * Identifies the caller, if keys are scoped to callers ({@link Idempotent#includePrincipal()}). Use what the server has
 * authenticated, such as the security context, never what the caller sent. An application provides the resolver as a
 * CDI bean; without one, the container's {@code java.security.Principal} or the request's {@code SecurityContext}
 * is used. If the resolver throws an exception, the call fails.
 */
public interface PrincipalResolver {

    /**
     * Returns the name of the current caller.
     *
     * @return a name that no other caller has; empty for an anonymous caller
     */
    Optional<String> principal();
}
