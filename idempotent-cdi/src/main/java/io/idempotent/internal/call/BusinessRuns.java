// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.call;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import io.idempotent.IdempotencyException;
import io.idempotent.internal.settings.Problem;
import org.jspecify.annotations.Nullable;

/**
 * What is known of the business of one attempt: whether it has begun, gave a result, or may be at work yet. Something around it may
 * run it more than once, and give it up. Thread-safe.
 *
 * <p>After some failures the business may have had its effect, or may have it yet: something stopped waiting for it, or it stopped
 * waiting for a remote system that may be at work. What is behind a failure decides, not how it is wrapped. Time-outs are known by
 * the names of their types, since each library has its own. One of the database, of a pool or of connecting is no such failure:
 * nothing is at work behind it.
 */
final class BusinessRuns {
    private static final List<String> TIME_OUT = List.of("timeout", "timedout", "deadlineexceeded");
    private static final List<String> DATABASE = List.of("sqlexception");
    private static final List<String> NOTHING_AT_WORK = List.of("connect", "pool", "lock", "query", "concurrentaccess");

    /** How messages begin where no connection was made or free: java.net, OkHttp, Redisson. */
    private static final List<String> NOT_SENT =
            List.of("connect", "failed to connect", "unable to acquire connection");

    /** Runs that have begun and did not throw. */
    private int open;

    private boolean hasBegun;
    private int runs;
    private boolean isOver;
    private boolean hasResult;
    private boolean isGivenUp;

    /** A run is about to begin; false where the attempt has ended, so that it must not. */
    synchronized boolean begin() {
        if (isOver) {
            return false;
        }
        open++;
        runs++;
        hasBegun = true;
        hasResult = false;
        return true;
    }

    /** It may begin unseen. That counts as no run, since Jersey intercepts some objects that are no beans. */
    synchronized void assumeBegun() {
        hasBegun = true;
    }

    /** A run threw, or its stage failed. The result may be that of another run. */
    synchronized void threw(Throwable failure) {
        isGivenUp |= mayHideWork(failure);
        open--;
    }

    /** The business itself gave a result, now and not later. */
    synchronized void gaveResult() {
        hasResult = true;
    }

    /** The stage of the business itself, whose result is known to be its own before anything that lies around sees it. */
    CompletionStage<@Nullable Object> noted(CompletionStage<? extends @Nullable Object> stage) {
        CompletableFuture<@Nullable Object> noted = new CompletableFuture<>();
        stage.whenComplete((result, failure) -> {
            if (failure == null) {
                gaveResult();
                noted.complete(result);
            } else {
                threw(failure);
                noted.completeExceptionally(failure);
            }
        });
        return noted;
    }

    /**
     * Whether the caller's result is that of the business. If not, something around it answered in its place, as a fallback
     * or an open circuit breaker: then the call is not done.
     */
    synchronized boolean hasResult() {
        return hasResult;
    }

    /** The attempt has ended: a run that something kept waiting does not begin any more. */
    synchronized void close() {
        isOver = true;
    }

    /** Whether the attempt has ended, or none of its runs can begin any more. */
    synchronized boolean isOver() {
        return isOver;
    }

    /** Whether it runs, or may run, on whatever thread; if not, it cannot begin any more. */
    synchronized boolean mayBeAtWork() {
        isOver |= open == 0;
        return open > 0;
    }

    /** Whether it, or what it called, may be at work yet although something around it has answered in its place. */
    synchronized boolean isLeftAtWork() {
        return isGivenUp || open > 0;
    }

    /** Whether it, or what it called, may be at work yet although a failure came back, of this or an earlier run. */
    synchronized boolean mayBeAtWorkAfter(Throwable failure) {
        return isGivenUp || (open > 0 && !hasResult) || Thread.currentThread().isInterrupted() || mayHideWork(failure);
    }

    /** Whether it has begun more than once: how its last run ended then says nothing of the others. */
    synchronized boolean isRepeated() {
        return runs > 1;
    }

    /** Whether it has ever begun; if not, it may yet. */
    synchronized boolean hasBegun() {
        return hasBegun;
    }

    /** Whether it did not begin; if so, it cannot any more. */
    synchronized boolean endsUnbegun() {
        isOver |= !hasBegun;
        return !hasBegun;
    }

    /** Whether something may be at work behind a failure. */
    static boolean mayHideWork(@Nullable Throwable failure) {
        List<Throwable> chain = Problem.causes(failure).toList();
        return chain.stream().anyMatch(BusinessRuns::isCancellation)
                || (chain.stream().anyMatch(BusinessRuns::isTimeout)
                        && chain.stream().noneMatch(BusinessRuns::isHarmless));
    }

    private static boolean isCancellation(Throwable failure) {
        return failure instanceof InterruptedException || failure instanceof CancellationException;
    }

    private static boolean isTimeout(Throwable failure) {
        return isNamed(failure, TIME_OUT)
                || failure instanceof java.io.InterruptedIOException
                || message(failure).startsWith("deadline_exceeded");
    }

    /** A guarded call that was refused did not run, whatever it was refused for. */
    private static boolean isHarmless(Throwable failure) {
        return isNamed(failure, DATABASE)
                || failure instanceof IdempotencyException
                || failure instanceof java.net.ConnectException
                || (isTimeout(failure)
                        && (isNamed(failure, NOTHING_AT_WORK)
                                || NOT_SENT.stream().anyMatch(message(failure)::startsWith)));
    }

    private static boolean isNamed(Throwable failure, List<String> parts) {
        return Stream.<Class<?>>iterate(failure.getClass(), type -> type != Throwable.class, Class::getSuperclass)
                .map(type -> type.getSimpleName().toLowerCase(Locale.ROOT))
                .anyMatch(name -> parts.stream().anyMatch(name::contains));
    }

    /** An application's exception may compute its message, and fail. */
    private static String message(Throwable failure) {
        try {
            return Optional.ofNullable(failure.getMessage()).orElse("").toLowerCase(Locale.ROOT);
        } catch (RuntimeException none) {
            return "";
        }
    }
}
