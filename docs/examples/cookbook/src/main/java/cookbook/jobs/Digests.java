// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.jobs;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import cookbook.locks.Warehouse;
import io.idempotent.Idempotent;

@ApplicationScoped
public class Digests {
    @Inject
    Warehouse warehouse;

    @Idempotent(name = "send-digest", key = "digest", period = "1h")
    public CompletionStage<Void> send(Executor executor) {
        return CompletableFuture.runAsync(() -> warehouse.send("digest"), executor);
    }
}
