// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.util.Optional;

import io.idempotent.Idempotent;

/**
 * Identifies the caller, who owns the keys of {@link Idempotent#includePrincipal()} and of HTTP headers, and to whom a
 * stored result goes back. Use what the server has authenticated, such as the security context, never what the caller
 * sent. An application provides the resolver as a CDI bean; without one, the request's {@code SecurityContext} or the
 * container's {@code java.security.Principal} is used.
 *
 * <p>The resolver is asked before each call that can store a result, also in a job and in the caller's transaction.
 * If it throws, a call that needs the caller for its key fails, and any other call goes on without its name. In a
 * request, a user whom the resolver names later does not get that call's result.
 */
public interface PrincipalResolver {

    /**
     * Returns the name of the current caller.
     *
     * @return a name that no other caller has; empty for an anonymous caller
     */
    Optional<String> principal();
}
