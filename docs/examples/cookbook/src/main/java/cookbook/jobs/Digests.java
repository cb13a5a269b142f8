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

/**
 * An asynchronous job, whose run lasts until its stage completes. After a failed stage the next call runs, but after a
 * timeout only once the lease has expired, because the work may still be going on. The record does not commit with the
 * job's writes.
 *
 * <p>To start work over HTTP and respond at once, return its {@code CompletionStage} from a bean with
 * {@code whenSucceeded = RUN_AGAIN} and {@code recovery = RETRY}. If the work is already running, the stage that you
 * get has already failed with {@code OperationInProgressException}. Respond with 409 in that case, and otherwise with
 * 202.
 */
@ApplicationScoped
public class Digests {
    @Inject
    Warehouse warehouse;

    @Idempotent(name = "send-digest", key = "digest", period = "1h")
    public CompletionStage<Void> send(Executor executor) {
        return CompletableFuture.runAsync(() -> warehouse.send("digest"), executor);
    }
}
