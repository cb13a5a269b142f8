// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;
import io.idempotent.it.scenarios.Receipt;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import org.eclipse.microprofile.faulttolerance.Retry;

/** Work that goes on later on the event loop, and fails outside the contexts of its request. The key's prefix chooses how it ends. */
@ApplicationScoped
public class ReactiveWork {
    private final Map<String, Integer> runs = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<Void>> gates = new ConcurrentHashMap<>();

    @Inject
    Visit visit;

    Uni<Receipt> perform(String key) {
        visit.requireIntact();
        int run = runs.merge(key, 1, Integer::sum);
        Context context = Vertx.currentContext();
        return Uni.createFrom()
                .completionStage(key.startsWith("held") ? gate(key).copy() : CompletableFuture.completedFuture(null))
                .emitOn(task -> context.runOnContext(nothing -> task.run()))
                .map(nothing -> {
                    visit.requireIntact();
                    if (key.startsWith("failing") && run == 1) {
                        throw new IllegalStateException("unchecked, as the scenario wants it");
                    }
                    return new Receipt(UUID.randomUUID().toString(), key, "1");
                });
    }

    @Retry
    @Idempotent(name = "reactive-bean", key = "#{key}", recovery = Recovery.RETRY)
    Uni<Receipt> once(String key) {
        return perform(key);
    }

    /** The stamp differs in each request, so only the request shows that a call is a retry. */
    @Idempotent(name = "reactive-service", type = KeyType.HEADER, recovery = Recovery.RETRY)
    Uni<Receipt> oncePerRequest(String key, UUID stamp) {
        return perform(key);
    }

    int runs(String key) {
        return runs.getOrDefault(key, 0);
    }

    CompletableFuture<Void> gate(String key) {
        return gates.computeIfAbsent(key, unknown -> new CompletableFuture<>());
    }
}
