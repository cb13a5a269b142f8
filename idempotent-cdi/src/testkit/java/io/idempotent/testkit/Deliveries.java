// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.inject.spi.CDI;

import io.idempotent.AlreadySucceededException;
import io.idempotent.IdempotencyException;
import io.idempotent.InDoubtException;
import io.idempotent.OperationInProgressException;
import io.idempotent.TransactionBoundary;
import io.idempotent.internal.tx.ContainerTransactions;
import io.idempotent.internal.tx.OwnTransactions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingSupplier;

/**
 * Delivers a call as a sender that retries. A delivery that is rejected because another one is in progress or in doubt
 * is retried for up to a minute. A delivery gets a new request context unless its thread has one, so fill
 * request-scoped beans inside the call.
 *
 * <pre>{@code
 * Deliveries.crashBeforeCommit(() -> desk.book(payment));
 * assertEquals(0, ledger.rows("SO-7"));
 *
 * Deliveries.assertOnce(() -> desk.book(payment), () -> ledger.rows("SO-7"));
 * }</pre>
 */
public final class Deliveries {
    private static final int AT_ONCE = 5;
    private static final int LATER = 2;
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final long PAUSE_MILLIS = 20;

    private Deliveries() {}

    /**
     * Delivers a call five times at once and twice more afterwards, and fails unless the count has grown by one.
     * Duplicates may be replayed, or rejected with {@link AlreadySucceededException}. No attempt is made to fail, and
     * no other effect is seen; {@link Retries#assertSafe} does both.
     *
     * @param call the call, with the same key each time
     * @param effects counts the effects, as the rows of a table
     * @param <T> the type of the result
     * @return the result of the last delivery that was not rejected
     * @throws Exception what a delivery threw
     */
    public static <T> T assertOnce(ThrowingSupplier<T> call, Callable<? extends Number> effects) throws Exception {
        RequestContexts requests = new RequestContexts();
        List<T> results = Collections.synchronizedList(new ArrayList<>());
        Callable<Boolean> delivery = () -> collect(() -> answered(call, requests), results);
        long before = requests.within(effects).longValue();
        concurrently(AT_ONCE, delivery);
        for (int i = 0; i < LATER; i++) {
            delivery.call();
        }
        long made = requests.within(effects).longValue() - before;
        if (made != 1) {
            throw new AssertionError((AT_ONCE + LATER) + " deliveries of one call had " + made + " effects, not 1");
        }
        if (results.isEmpty()) {
            throw new AssertionError("All deliveries were rejected as duplicates, so the effect was not this call's");
        }
        return results.get(results.size() - 1);
    }

    /** Adds the result of a delivery, or returns false if it was rejected as a duplicate. */
    private static <T> boolean collect(Callable<T> delivery, List<T> results) throws Exception {
        try {
            T result = delivery.call();
            return !(result instanceof CompletionStage<?> stage && isDuplicate(failure(stage))) && results.add(result);
        } catch (Exception failure) {
            if (isDuplicate(failure)) {
                return false;
            }
            throw failure;
        }
    }

    static boolean isDuplicate(@Nullable Throwable failure) {
        return unwrapped(failure) instanceof AlreadySucceededException;
    }

    /**
     * The same for a call without a result.
     *
     * @param call the call, with the same key each time
     * @param effects counts the effects
     * @throws Exception what a delivery threw
     */
    public static void assertOnce(Executable call, Callable<? extends Number> effects) throws Exception {
        assertOnce(supplier(call), effects);
    }

    /**
     * Delivers a call several times, one after the other.
     *
     * @param times how often
     * @param call the call
     * @param <T> the type of the result
     * @return the results, in order
     * @throws Exception what a delivery threw
     */
    public static <T> List<T> inTurn(int times, ThrowingSupplier<T> call) throws Exception {
        List<T> results = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            results.add(answered(call, new RequestContexts()));
        }
        return results;
    }

    /**
     * Delivers a call several times at the same moment, each on a thread of its own.
     *
     * @param times how often
     * @param call the call
     * @param <T> the type of the result
     * @return the results
     * @throws Exception what a delivery threw
     */
    public static <T> List<T> atOnce(int times, ThrowingSupplier<T> call) throws Exception {
        RequestContexts requests = new RequestContexts();
        return concurrently(times, () -> answered(call, requests));
    }

    private static <T> List<T> concurrently(int times, Callable<T> delivery) throws Exception {
        ClassLoader application = Thread.currentThread().getContextClassLoader();
        ExecutorService senders = Executors.newFixedThreadPool(times);
        CyclicBarrier moment = new CyclicBarrier(times);
        try {
            List<Future<T>> running = new ArrayList<>();
            for (int i = 0; i < times; i++) {
                running.add(senders.submit(() -> {
                    Thread.currentThread().setContextClassLoader(application);
                    moment.await(PATIENCE.toSeconds(), TimeUnit.SECONDS);
                    return delivery.call();
                }));
            }
            List<T> results = new ArrayList<>();
            for (Future<T> one : running) {
                results.add(one.get());
            }
            return results;
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof Exception cause ? cause : failed;
        } finally {
            senders.shutdownNow();
        }
    }

    /**
     * Runs a call in a new transaction and then rolls that back, like a caller that fails after the call. Only what has
     * joined that transaction is undone. Not for {@code runEach}, which rejects a caller's transaction.
     *
     * <p><b>Nothing fails in an HTTP request, or in a method with {@code REQUIRES_NEW} or {@code NOT_SUPPORTED}.</b> A
     * method without a transaction joins this one, and looks atomic although it is not. {@link Retries#assertSafe}
     * fails the call's real commit instead.
     *
     * @param call the call
     * @throws Exception what it threw
     */
    public static void crashBeforeCommit(Executable call) throws Exception {
        ContainerTransactions transaction =
                CDI.current().select(ContainerTransactions.class).get();
        try {
            new RequestContexts()
                    .within(() -> new OwnTransactions(transaction).within(TransactionBoundary.REQUIRES_NEW, () -> {
                        run(supplier(call));
                        throw new Crash();
                    }));
        } catch (Crash expected) {
            // The transaction is gone, and with it the record of the call.
        }
    }

    /** Rolls a transaction back. */
    private static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    static ThrowingSupplier<Boolean> supplier(Executable call) {
        return () -> {
            call.execute();
            return true;
        };
    }

    private static <T> T answered(ThrowingSupplier<T> call, RequestContexts requests) throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                return requests.within(() -> awaited(call));
            } catch (Exception failure) {
                pause(refusal(failure).orElseThrow(() -> failure), end);
            }
        }
    }

    /** Waits for a returned stage, and throws its rejection if that calls for a retry. */
    private static <T> T awaited(ThrowingSupplier<T> call) throws Exception {
        T result = run(call);
        Optional<IdempotencyException> refusal =
                result instanceof CompletionStage<?> stage ? refusal(failure(stage)) : Optional.empty();
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        return result;
    }

    private static @Nullable Throwable failure(CompletionStage<?> stage) throws Exception {
        return stage.handle((any, failure) -> failure)
                .toCompletableFuture()
                .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    /** Why a call comes again, also where the test has waited for a stage. */
    private static Optional<IdempotencyException> refusal(@Nullable Throwable failure) {
        Throwable told = unwrapped(failure);
        return told instanceof OperationInProgressException || told instanceof InDoubtException
                ? Optional.of((IdempotencyException) told)
                : Optional.empty();
    }

    private static @Nullable Throwable unwrapped(@Nullable Throwable failure) {
        return failure instanceof ExecutionException || failure instanceof CompletionException
                ? failure.getCause()
                : failure;
    }

    private static void pause(IdempotencyException refused, long end) throws InterruptedException {
        if (System.nanoTime() - end > 0) {
            throw refused;
        }
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }

    static <T> T run(ThrowingSupplier<T> call) throws Exception {
        try {
            return call.get();
        } catch (Exception | Error failure) {
            throw failure;
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
