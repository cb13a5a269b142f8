// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.call;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

import io.idempotent.internal.platform.EventLoop;
import io.idempotent.internal.state.TransactionState;
import io.idempotent.spi.AnswerFormat;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the value with which a method resumes its {@code AsyncResponse}. The attempt cannot end before the method
 * has returned. But JAX-RS providers may depend on the state of the resuming thread, so the response cannot always be
 * postponed until then.
 */
public final class Resumption {
    /**
     * The maximum time for which the resuming thread waits for the method to return. The wait is limited, because the
     * method may itself be waiting for that thread.
     */
    private static final long WAIT_SECONDS = 1;

    private final RequestAttempt request;
    private final CompletableFuture<@Nullable Object> returned;
    private final CompletableFuture<@Nullable Object> client;
    private final CompletableFuture<@Nullable Object> response = new CompletableFuture<>();
    private final Thread caller = Thread.currentThread();

    /**
     * Creates an instance on the thread that runs the method.
     *
     * @param returned completes when the method has returned
     * @param client the future whose completion sends the response to the client
     */
    public Resumption(
            RequestAttempt request,
            CompletableFuture<@Nullable Object> returned,
            CompletableFuture<@Nullable Object> client) {
        this.request = request;
        this.returned = returned;
        this.client = client;
    }

    /** Returns the stage whose completion ends the attempt. It completes with the outcome of the given stage. */
    public CompletionStage<@Nullable Object> after(CompletionStage<@Nullable Object> given) {
        given.whenComplete((value, failure) -> {
            try {
                resume(failure == null ? value : failure, stage -> {
                    if (failure == null) {
                        stage.complete(value);
                    } else {
                        stage.completeExceptionally(failure);
                    }
                });
            } catch (RuntimeException | Error unsent) {
                response.completeExceptionally(unsent);
            }
        });
        return response;
    }

    private void resume(@Nullable Object outcome, Consumer<CompletableFuture<@Nullable Object>> complete) {
        AnswerFormat format = request.format();
        Runnable end = () -> complete.accept(response);
        boolean isCaller = Thread.currentThread() == caller;
        if (returned.isDone() || (format.needsThread(outcome) ? !isCaller && awaitReturn() : isCaller)) {
            end.run();
            return;
        }
        // Send the response before the attempt ends only without a transaction. A transaction that can still roll back
        // must not be reported as a success.
        boolean isSentFirst = outcome != null
                && request.attempt().state().start() instanceof TransactionState.None
                && format.awaitsResponse(outcome);
        if (isSentFirst) {
            CompletableFuture<@Nullable Object> sent = new CompletableFuture<>();
            request.holdResponseUntil(CompletableFuture.allOf(sent, returned).thenRun(end));
            complete.accept(client);
            sent.complete(null);
        } else {
            CompletionStage<?> method = returned;
            method.thenRun(format.withViews(end));
        }
    }

    private boolean awaitReturn() {
        try {
            returned.get(EventLoop.isNettyThread() ? 0 : WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException running) {
            return false;
        }
        return returned.isDone();
    }
}
