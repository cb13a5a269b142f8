// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.quarkus;

import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import io.idempotent.internal.server.quarkus.Mutiny.Around;
import io.smallrye.mutiny.Context;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.smallrye.mutiny.subscription.Cancellable;
import io.smallrye.mutiny.subscription.UniEmitter;
import org.jspecify.annotations.Nullable;

/**
 * Converts between Mutiny's {@code Uni} and the {@code CompletionStage} that the rest of the library works with. Unlike
 * a stage, a {@code Uni} is lazy and can be subscribed to several times. This is the only class that refers to Mutiny,
 * which is optional.
 *
 * <p>Products: Mutiny 3.1. Tests: {@code ReactiveCallsTest}, {@code QuarkusIT}.
 */
public final class Unis {
    private Unis() {}

    /** Starts an idempotent call, for example when a {@code Uni} is subscribed to. */
    @FunctionalInterface
    public interface Start {
        /**
         * Starts the call, and returns a {@code CompletionStage} of its outcome.
         *
         * @param subscribing calls a method that returns a {@code Uni}, subscribes to that {@code Uni}, and returns a
         *     stage of its outcome
         */
        @Nullable
        Object start(Around subscribing) throws Exception;
    }

    /** Returns a {@code Uni} that runs the listener before it passes a failure on. */
    public static @Nullable Object onFailure(@Nullable Object result, Runnable listener) {
        return result instanceof Uni<?> uni ? uni.onFailure().invoke(listener) : result;
    }

    /** Returns an executor that runs tasks with the contexts that Mutiny captures from the calling thread now. */
    static Executor inCurrentContext() {
        Consumer<Runnable> run = Runnable::run;
        return Infrastructure.decorate(run)::accept;
    }

    /**
     * Returns a {@code Uni} that starts a new call for each subscription. Cancelling a subscription prevents the method
     * from being called, but does not stop a method that has already started.
     */
    public static Object lazy(Start start) {
        return Uni.createFrom().<@Nullable Object>emitter(subscriber -> {
            AtomicBoolean isOver = new AtomicBoolean();
            subscriber.onTermination(() -> isOver.set(true));
            emit(
                    subscriber,
                    isOver,
                    () -> start.start(method -> {
                        if (isOver.get()) {
                            throw new CancellationException("The subscription was cancelled before the method started");
                        }
                        return subscribe(method.call(), subscriber.context());
                    }));
        });
    }

    /**
     * Starts the call now, and returns a {@code Uni} of its outcome. All subscriptions share that outcome, and none can
     * cancel the call.
     */
    public static Object eager(Start start) throws Exception {
        Object stage = start.start(method -> subscribe(method.call(), Context.empty()));
        return lazy(_ -> stage);
    }

    public static Object failed(Throwable failure) {
        return Uni.createFrom().failure(failure);
    }

    /**
     * Intercepts a method that returns a {@code Uni}. It calls the method now, and returns a new {@code Uni} that
     * delegates to the {@code Uni} that the method returned. The interceptor logic in {@code around} runs once for each
     * subscription. Outer interceptors can subscribe to the new {@code Uni} and cancel it just as they could with the
     * method's own.
     */
    public static @Nullable Object around(Around around, Callable<@Nullable Object> method) throws Exception {
        AtomicReference<@Nullable Object> returned = new AtomicReference<>();
        CompletableFuture<@Nullable Object> firstRun = new CompletableFuture<>();
        Object firstStage = around.apply(() -> {
            returned.set(method.call());
            return returned.get() == null ? null : firstRun;
        });
        if (!(returned.get() instanceof Uni<?> uni)) {
            return null;
        }
        AtomicBoolean isFirst = new AtomicBoolean(true);
        return Uni.createFrom().<@Nullable Object>emitter(subscriber -> {
            boolean first = isFirst.getAndSet(false);
            CompletableFuture<@Nullable Object> run = first ? firstRun : new CompletableFuture<>();
            AtomicBoolean isOver = new AtomicBoolean();
            subscriber.onTermination(() -> {
                isOver.set(true);
                run.cancel(false);
            });
            emit(subscriber, isOver, () -> {
                Object stage = first ? firstStage : around.apply(() -> run);
                subscribe(uni, subscriber.context(), run);
                return stage;
            });
        });
    }

    private static @Nullable CompletionStage<?> subscribe(@Nullable Object returned, Context context) {
        if (!(returned instanceof Uni<?> uni)) {
            return null;
        }
        CompletableFuture<@Nullable Object> run = new CompletableFuture<>();
        subscribe(uni, context, run);
        return run;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The Uni's outcome is reported through the parameter "run".
    private static void subscribe(Uni<?> uni, Context context, CompletableFuture<@Nullable Object> run) {
        Cancellable subscription = uni.subscribe().with(context, run::complete, run::completeExceptionally);
        run.whenComplete((item, failure) -> {
            if (run.isCancelled()) {
                subscription.cancel();
            }
        });
    }

    /**
     * Runs {@code start}, and passes the outcome of its stage to the subscriber. A {@code CancellationException} is
     * dropped if the subscription has already ended. Otherwise Mutiny would log the subscriber's own cancellation as a
     * failure that nobody received.
     */
    private static void emit(
            UniEmitter<? super @Nullable Object> subscriber, AtomicBoolean isOver, Callable<@Nullable Object> start) {
        CompletionStage<?> stage;
        try {
            stage = start.call() instanceof CompletionStage<?> started
                    ? started
                    : CompletableFuture.failedFuture(
                            new NullPointerException("An idempotent method returned null instead of a Uni"));
        } catch (Throwable failure) {
            stage = CompletableFuture.failedFuture(failure);
        }
        stage.whenComplete((item, failure) -> {
            if (failure == null) {
                subscriber.complete(item);
            } else if (!(failure instanceof CancellationException && isOver.get())) {
                subscriber.fail(failure);
            }
        });
    }
}
