// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.added;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Response;

import io.idempotent.jaxrs.Rejection;
import io.idempotent.jaxrs.RejectionRenderer;
import io.idempotent.jaxrs.ReplayAuthorizer;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.PrincipalResolver;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.TenantResolver;
import io.idempotent.spi.Verdict;

/** Implements the interfaces through which the library calls an application during its requests. */
public interface Extensions extends PrincipalResolver, TenantResolver, Reconciler, ReplayAuthorizer, RejectionRenderer {
    /** Counts the dependent objects that have been created and not yet destroyed. */
    AtomicInteger LIVE = new AtomicInteger();

    /** Counts how often an application-scoped bean was destroyed. */
    AtomicInteger DESTROYED_SHARED = new AtomicInteger();

    /** Names nobody, so that the library also looks up the {@code Principal}. */
    @Override
    default Optional<String> principal() {
        return Optional.empty();
    }

    @Override
    default Optional<String> tenant() {
        return Optional.of("north");
    }

    @Override
    default Verdict reconcile(DoubtfulAttempt attempt) {
        return Verdict.happened("reconciled", "the provider has the charge");
    }

    @Override
    default boolean mayReplay(ContainerRequestContext request, Method method) {
        return true;
    }

    @Override
    default void render(Rejection rejection, Response.ResponseBuilder response) {
        response.entity("rendered").type("text/plain");
    }
}
