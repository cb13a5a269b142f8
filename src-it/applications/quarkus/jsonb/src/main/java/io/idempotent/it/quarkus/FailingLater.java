// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;

import io.idempotent.it.scenarios.Checkout;
import io.smallrye.mutiny.Uni;

/**
 * Its methods return, and report an exception only through their result, for which Quarkus rolls back. The class has no
 * scope and is final, as Quarkus allows.
 */
@Path("checkout-later")
public final class FailingLater {
    @Inject
    Checkout checkout;

    @POST
    @Path("stage")
    @Transactional
    public CompletionStage<Response> stage(String request) {
        try {
            return CompletableFuture.completedFuture(checkout.serve(request));
        } catch (Checkout.Declined declined) {
            return CompletableFuture.failedFuture(declined);
        }
    }

    @POST
    @Path("uni")
    @Transactional
    public final Uni<Response> uni(String request) {
        return uni(stage(request));
    }

    /** The build would fail if this private overload got an interceptor binding. */
    private Uni<Response> uni(CompletionStage<Response> stage) {
        return Uni.createFrom().completionStage(stage);
    }
}
