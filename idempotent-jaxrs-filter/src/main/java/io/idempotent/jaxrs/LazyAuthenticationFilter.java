// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import jakarta.annotation.Priority;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.FeatureContext;

import io.idempotent.jaxrs.internal.caller.Sender;
import io.idempotent.jaxrs.internal.platform.LazyAuthentication;
import io.idempotent.jaxrs.internal.replay.ResponsePipeline;

/**
 * Makes a server that authenticates lazily do so before the library needs the sender in a place where it must not wait:
 * on an event loop, or in the method's transaction. That applies to the library's own resources, and to a method whose
 * key comes from its arguments. {@link IdempotentRequestFilter} needs no such help, because it always runs on a worker
 * thread.
 */
@Priority(ResponsePipeline.INNERMOST - 4)
final class LazyAuthenticationFilter implements ContainerRequestFilter {
    private LazyAuthenticationFilter() {}

    static void register(FeatureContext context) {
        if (LazyAuthentication.isPossible()
                && !context.getConfiguration().isRegistered(LazyAuthenticationFilter.class)) {
            context.register(new LazyAuthenticationFilter());
        }
    }

    @Override
    public void filter(ContainerRequestContext request) {
        Sender.authenticateBeforeNextFilter(request);
    }
}
