// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.async;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.event.Observes;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;

import io.idempotent.IdempotencyContext;
import io.idempotent.IdempotencyEvent;
import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.Idempotent;
import io.idempotent.KeyMissingException;
import io.idempotent.KeyReusedException;
import io.idempotent.OperationInProgressException;
import io.idempotent.Recovery;
import io.idempotent.WhenInProgress;
import io.idempotent.calls.CheckedBusinessException;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.impl.ContextInternal;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Methods that return a {@code Uni} or a stage, called on an event loop of Vert.x and on a plain thread. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReactiveCallsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final AtomicInteger runs = new AtomicInteger();
    private Vertx vertx;
    private Application application;
    private ReactiveDesk desk;
    private Events events;
    private Context loop;
    private String order;

    enum Caller {
        UNI_ON_A_LOOP,
        STAGE_ON_A_LOOP,
        UNI_ON_A_THREAD
    }

    @ApplicationScoped
    static class ReactiveDesk {
        @Idempotent(
                name = "uni",
                key = "#{order}",
                payload = "#{amount}",
                recovery = Recovery.RETRY,
                replayOn = CheckedBusinessException.class)
        public Uni<String> uni(String order, int amount, Supplier<Uni<String>> work) {
            return work.get();
        }

        @Idempotent(
                name = "stage",
                key = "#{order}",
                payload = "#{amount}",
                recovery = Recovery.RETRY,
                replayOn = CheckedBusinessException.class)
        public CompletionStage<String> stage(String order, int amount, Supplier<Uni<String>> work) {
            Uni<String> started = work.get();
            return started == null ? null : started.subscribeAsCompletionStage();
        }

        @Idempotent(
                name = "waiting",
                key = "#{order}",
                recovery = Recovery.RETRY,
                whenInProgress = WhenInProgress.WAIT,
                waitLimit = "PT30S")
        public Uni<String> waiting(String order, Supplier<Uni<String>> work) {
            return work.get();
        }

        @Idempotent(
                name = "skipping",
                key = "#{order}",
                recovery = Recovery.RETRY,
                whenInProgress = WhenInProgress.SKIP)
        public Uni<Void> skipping(String order, Supplier<Uni<String>> work) {
            return work.get().replaceWithVoid();
        }

        @Wrapped
        @Idempotent(
                name = "wrapped",
                key = "#{order}",
                recovery = Recovery.RETRY,
                payload = {})
        public Uni<String> wrapped(String order, Supplier<Uni<String>> work, Wrapper wrapper) {
            return work.get();
        }
    }

    /** What an interceptor between ours makes of the method, as a reactive transaction or a retry does. */
    interface Wrapper {
        Uni<String> around(Supplier<Uni<String>> method);
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @Target({ElementType.TYPE, ElementType.METHOD})
    @interface Wrapped {}

    @Wrapped
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE + 200)
    static class Wrapping {
        @AroundInvoke
        @SuppressWarnings("unchecked")
        Object wrap(InvocationContext invocation) {
            return ((Wrapper) invocation.getParameters()[2]).around(() -> {
                try {
                    return (Uni<String>) invocation.proceed();
                } catch (Exception failure) {
                    return Uni.createFrom().failure(failure);
                }
            });
        }
    }

    @RequestScoped
    static class Visit {
        private final String id = UUID.randomUUID().toString();

        public String id() {
            return id;
        }
    }

    /** An event is fired by the thread that has waited for the store. */
    @ApplicationScoped
    static class Events {
        private final Queue<Outcome> all = new ConcurrentLinkedQueue<>();
        private final Queue<Outcome> onLoop = new ConcurrentLinkedQueue<>();

        void note(@Observes IdempotencyEvent event) {
            (Context.isOnEventLoopThread() ? onLoop : all).add(event.outcome());
        }

        public Queue<Outcome> all() {
            return all;
        }

        public Queue<Outcome> onLoop() {
            return onLoop;
        }
    }

    @BeforeAll
    void start() {
        vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(2));
        application = Application.start(
                Map.of("idempotent.datasource", "default"),
                ReactiveDesk.class,
                Wrapping.class,
                Visit.class,
                Events.class);
        desk = application.bean(ReactiveDesk.class);
        events = application.bean(Events.class);
    }

    @AfterAll
    void stop() throws Exception {
        application.close();
        get(vertx.close().toCompletionStage());
    }

    /** Like Quarkus, which gives each request a duplicate of its loop's context. */
    @BeforeEach
    void newRequest() {
        loop = ((ContextInternal) vertx.getOrCreateContext()).duplicate();
        order = UUID.randomUUID().toString();
        runs.set(0);
        events.all().clear();
        events.onLoop().clear();
    }

    @AfterEach
    void loopNeverWaitedForTheStore() {
        assertThat(events.onLoop()).isEmpty();
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    private static <T> T get(Uni<T> uni) throws Exception {
        return get(uni.subscribeAsCompletionStage());
    }

    private <T> T onLoop(Callable<T> work) throws Exception {
        CompletableFuture<T> result = new CompletableFuture<>();
        loop.runOnContext(nothing -> {
            try {
                result.complete(work.call());
            } catch (Throwable failure) {
                result.completeExceptionally(failure);
            }
        });
        return get(result);
    }

    private <T> CompletionStage<T> subscribeOnLoop(Supplier<Uni<T>> call) throws Exception {
        return onLoop(() -> call.get().subscribeAsCompletionStage());
    }

    private CompletionStage<String> call(Caller caller, int amount, Supplier<Uni<String>> work) throws Exception {
        return switch (caller) {
            case UNI_ON_A_LOOP -> subscribeOnLoop(() -> desk.uni(order, amount, work));
            case STAGE_ON_A_LOOP -> onLoop(() -> desk.stage(order, amount, work));
            case UNI_ON_A_THREAD -> desk.uni(order, amount, work).subscribeAsCompletionStage();
        };
    }

    private Uni<String> counted() {
        return Uni.createFrom().item(() -> "run " + runs.incrementAndGet());
    }

    private Supplier<Uni<String>> pending(CompletableFuture<String> outcome) {
        return () -> counted().chain(() -> Uni.createFrom().completionStage(outcome));
    }

    private void awaitRuns(int count) {
        Eventually.holds(PATIENCE, () -> runs.get() == count);
    }

    private void awaitEvent(Outcome outcome) {
        Eventually.holds(PATIENCE, () -> events.all().contains(outcome));
    }

    private static void assertFails(CompletionStage<?> stage, Class<? extends Throwable> failure) {
        assertThatThrownBy(() -> get(stage))
                .isInstanceOf(ExecutionException.class)
                .cause()
                .isInstanceOf(failure);
    }

    /** Occupies the workers, so that calls on the loop cannot get to the store. */
    private CountDownLatch occupyWorkers() throws InterruptedException {
        CountDownLatch busy = new CountDownLatch(2);
        CountDownLatch release = new CountDownLatch(1);
        IntStream.range(0, 2)
                .forEach(worker -> vertx.executeBlocking(
                        () -> {
                            busy.countDown();
                            return release.await(PATIENCE.toSeconds(), TimeUnit.SECONDS);
                        },
                        false));
        assertThat(busy.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        return release;
    }

    @ParameterizedTest
    @EnumSource
    void duplicate_isRejectedWhileTheMethodRuns_andReplayedAfterIt(Caller caller) throws Exception {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        CompletionStage<String> first = call(caller, 1, pending(outcome));
        awaitRuns(1);

        assertFails(call(caller, 1, this::counted), OperationInProgressException.class);
        onLoop(() -> outcome.complete("booked"));

        assertThat(get(first)).isEqualTo("booked");
        assertThat(get(call(caller, 1, this::counted))).isEqualTo("booked");
        assertFails(call(caller, 2, this::counted), KeyReusedException.class);
        assertThat(runs).hasValue(1);
        assertThat(events.all()).hasSize(4).contains(Outcome.EXECUTED, Outcome.REPLAYED);
    }

    @ParameterizedTest
    @EnumSource
    void failure_reachesTheCaller_afterTheKeyIsReleased(Caller caller) throws Exception {
        IllegalStateException failure = new IllegalStateException();
        List<Supplier<Uni<String>>> failing = List.of(() -> Uni.createFrom().failure(failure), () -> {
            throw failure;
        });

        for (Supplier<Uni<String>> work : failing) {
            assertThatThrownBy(() -> get(call(caller, 1, work))).cause().isSameAs(failure);
        }

        assertThat(get(call(caller, 1, this::counted))).isEqualTo("run 1");
        assertThat(events.all()).containsExactly(Outcome.FREED, Outcome.FREED, Outcome.EXECUTED);
    }

    @ParameterizedTest
    @EnumSource
    void listedException_isReplayed(Caller caller) throws Exception {
        assertFails(
                call(caller, 1, () -> Uni.createFrom().failure(new CheckedBusinessException("no stock"))),
                CheckedBusinessException.class);

        assertFails(call(caller, 1, this::counted), CheckedBusinessException.class);
        assertThat(runs).hasValue(0);
    }

    @ParameterizedTest
    @EnumSource
    void timeoutOfTheMethod_keepsTheKeyLocked(Caller caller) throws Exception {
        assertFails(
                call(
                        caller,
                        1,
                        () -> Uni.createFrom()
                                .<String>nothing()
                                .ifNoItem()
                                .after(Duration.ofMillis(1))
                                .fail()),
                io.smallrye.mutiny.TimeoutException.class);

        assertFails(call(caller, 1, this::counted), OperationInProgressException.class);
    }

    @ParameterizedTest
    @EnumSource
    void nullInsteadOfAStage_fails_andKeepsTheKeyLocked(Caller caller) throws Exception {
        assertFails(call(caller, 1, () -> null), NullPointerException.class);

        assertFails(call(caller, 1, this::counted), OperationInProgressException.class);
    }

    @ParameterizedTest
    @EnumSource
    void unusableKey_isAFailure_notAnException(Caller caller) throws Exception {
        order = null;

        assertFails(call(caller, 1, this::counted), KeyMissingException.class);
    }

    @ParameterizedTest
    @EnumSource
    void markNotDone_releasesTheKey(Caller caller) throws Exception {
        IdempotencyContext context = application.bean(IdempotencyContext.class);

        CompletionStage<String> first = call(caller, 1, () -> {
            IdempotencyContext captured = context.capture();
            return counted().onItem().delayIt().by(Duration.ofMillis(1)).invoke(captured::markNotDone);
        });

        assertThat(get(first)).isEqualTo("run 1");
        assertThat(get(call(caller, 1, this::counted))).isEqualTo("run 2");
    }

    @Test
    void uni_doesNothingWithoutASubscription_andEachSubscriptionIsACall() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        Uni<String> booking = desk.uni(
                order,
                1,
                () -> calls.incrementAndGet() == 1 ? Uni.createFrom().failure(new IllegalStateException()) : counted());
        assertThat(calls).hasValue(0);

        assertThat(get(subscribeOnLoop(() -> booking.onFailure().retry().atMost(1))))
                .isEqualTo("run 1");
        assertThat(get(booking)).isEqualTo("run 1");

        assertThat(calls).hasValue(2);
        assertThat(events.all()).containsExactly(Outcome.FREED, Outcome.EXECUTED, Outcome.REPLAYED);
    }

    @Test
    void cancellation_letsTheMethodFinish_andAResubscriptionDoesNotRunBesideIt() throws Exception {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        Uni<String> booking = desk.uni(order, 1, pending(outcome));
        Cancellable subscription = onLoop(() -> booking.subscribe().with(item -> {}));
        awaitRuns(1);

        subscription.cancel();
        assertFails(subscribeOnLoop(() -> booking), OperationInProgressException.class);
        assertThat(outcome.complete("booked")).as("not cancelled").isTrue();
        awaitEvent(Outcome.EXECUTED);

        assertThat(get(booking)).isEqualTo("booked");
        assertThat(runs).hasValue(1);
    }

    @Test
    void cancellationBeforeTheMethodStarts_releasesTheKey() throws Exception {
        CountDownLatch release = occupyWorkers();
        onLoop(() -> desk.uni(order, 1, this::counted).subscribe().with(item -> {}))
                .cancel();

        release.countDown();
        awaitEvent(Outcome.FREED);

        assertThat(runs).hasValue(0);
        assertThat(get(desk.uni(order, 1, this::counted))).isEqualTo("run 1");
    }

    @Test
    void waitingDuplicates_blockNeitherTheLoopNorTheEndOfTheFirstCall() throws Exception {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        CompletionStage<String> first = subscribeOnLoop(() -> desk.waiting(order, pending(outcome)));
        awaitRuns(1);
        List<CompletableFuture<String>> duplicates = onLoop(() -> IntStream.range(0, 4)
                .mapToObj(any -> desk.waiting(order, this::counted).subscribeAsCompletionStage())
                .toList());

        onLoop(() -> outcome.complete("booked"));

        assertThat(get(first)).isEqualTo("booked");
        for (CompletionStage<String> duplicate : duplicates) {
            assertThat(get(duplicate)).isEqualTo("booked");
        }
        assertThat(runs).hasValue(1);
    }

    @Test
    void skippedDuplicate_getsNoItem() throws Exception {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        CompletionStage<Void> first = subscribeOnLoop(() -> desk.skipping(order, pending(outcome)));
        awaitRuns(1);

        assertThat(get(subscribeOnLoop(() -> desk.skipping(order, this::counted))))
                .isNull();
        outcome.complete("booked");

        assertThat(get(first)).isNull();
        assertThat(runs).hasValue(1);
    }

    @Test
    void methodAndContinuations_runInTheCallersContexts() throws Exception {
        RequestContextController request = application.bean(RequestContextController.class);
        Visit visit = application.bean(Visit.class);
        Supplier<String> place = () -> (Vertx.currentContext() == loop) + " " + visit.id();
        Supplier<Uni<String>> work =
                () -> Uni.createFrom().item(place.get()).onItem().delayIt().by(Duration.ofMillis(1));
        String expected = onLoop(() -> request.activate() + " " + visit.id());
        try {
            for (int call = 0; call < 2; call++) {
                List<String> ofUni = get(subscribeOnLoop(
                        () -> desk.uni(order, 1, work).map(inMethod -> List.of(inMethod, place.get()))));
                assertThat(ofUni).containsExactly(expected, expected);
                List<String> ofStage = get(onLoop(
                        () -> desk.stage(order, 1, work).thenApply(inMethod -> List.of(inMethod, place.get()))));
                assertThat(ofStage).containsExactly(expected, expected);
            }
            assertThat(get(subscribeOnLoop(
                            () -> desk.uni(order, 2, work).onFailure().recoverWithItem(place))))
                    .isEqualTo(expected);
        } finally {
            onLoop(() -> {
                request.deactivate();
                return true;
            });
        }
    }

    @Test
    void subscribersContext_reachesTheMethod() throws Exception {
        Uni<String> booking = desk.uni(
                order,
                1,
                () -> Uni.createFrom().context(given -> Uni.createFrom().item(given.<String>get("till"))));

        assertThat(get(booking.subscribeAsCompletionStage(io.smallrye.mutiny.Context.of("till", "7"))))
                .isEqualTo("7");
    }

    @Test
    void sameCallWithinTheMethod_isAPartOfIt() throws Exception {
        assertThat(get(call(Caller.UNI_ON_A_LOOP, 1, () -> desk.uni(order, 1, this::counted))))
                .isEqualTo("run 1");

        assertThat(events.all()).containsExactly(Outcome.EXECUTED);
    }

    @Test
    void reactiveTransactionThatFailsToCommit_releasesTheKey() throws Exception {
        IdempotencyContext context = application.bean(IdempotencyContext.class);
        Supplier<Uni<String>> work = () -> counted().replaceWith(context.operation());
        Wrapper later = method -> Uni.createFrom()
                .voidItem()
                .onItem()
                .delayIt()
                .by(Duration.ofMillis(1))
                .chain(method::get);
        Wrapper failing = method -> later.around(method).onItem().failWith(() -> new IllegalStateException("commit"));

        assertThatThrownBy(() -> get(subscribeOnLoop(() -> desk.wrapped(order, work, failing))))
                .cause()
                .hasMessage("commit");
        assertThat(get(subscribeOnLoop(() -> desk.wrapped(order, work, later)))).isEqualTo("wrapped");
        assertThat(get(desk.wrapped(order, work, later))).isEqualTo("wrapped");

        assertThat(runs).hasValue(2);
    }

    @Test
    void resubscriptionByAnInterceptor_isAnotherRunOfTheSameAttempt() throws Exception {
        Supplier<Uni<String>> work =
                () -> counted().invoke(run -> assertThat(run).isEqualTo("run 2"));

        assertThat(get(desk.wrapped(
                        order, work, method -> method.get().onFailure().retry().atMost(1))))
                .isEqualTo("run 2");

        assertThat(events.all()).containsExactly(Outcome.EXECUTED);
    }

    @Test
    void fallbackOfAnInterceptor_isNoSuccess() throws Exception {
        Wrapper fallback = method -> method.get().onFailure().recoverWithItem("fallback");

        assertThat(get(desk.wrapped(order, () -> Uni.createFrom().failure(new IllegalStateException()), fallback)))
                .isEqualTo("fallback");

        assertThat(get(desk.wrapped(order, this::counted, fallback))).isEqualTo("run 1");
    }

    @Test
    void cancellationByAnInterceptor_reachesTheMethod_andKeepsTheKeyLocked() throws Exception {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        Wrapper cancelling = method -> {
            method.get().subscribe().with(item -> {}).cancel();
            return Uni.createFrom().item("fallback");
        };

        assertThat(get(desk.wrapped(order, pending(outcome), cancelling))).isEqualTo("fallback");

        assertThat(outcome).isCancelled();
        assertFails(
                desk.wrapped(order, this::counted, Supplier::get).subscribeAsCompletionStage(),
                OperationInProgressException.class);
    }

    /** Quarkus sets this flag at once, but opens the session only at the first query. */
    @Test
    void transactionalCallerOnAnEventLoop_isRejected_beforeItHasASession() throws Exception {
        try (LogBook log = LogBook.open()) {
            get(call(Caller.STAGE_ON_A_LOOP, 1, () -> {
                loop.putLocal("hibernate.reactive.methodTransactional", true);
                return counted();
            }));
            assertThat(log.warnings()).isEmpty();

            assertThatThrownBy(() -> get(call(Caller.STAGE_ON_A_LOOP, 1, this::counted)))
                    .hasMessageContaining("IDEMPOTENT-381");
            assertThat(log.warnings()).singleElement().asString().startsWith("IDEMPOTENT-381 ");
        }
    }

    /** Stands for a session of Hibernate Reactive, which Quarkus keeps in the context. */
    public record Session(Object currentTransaction) {}

    @Test
    void reactiveTransaction_isRejected_unlessTheMethodBeginsIt() throws Exception {
        try (LogBook log = LogBook.open()) {
            loop.putLocal("session", new Session(null));
            get(call(Caller.UNI_ON_A_LOOP, 1, () -> {
                loop.putLocal("session", new Session("open"));
                return counted();
            }));
            assertThat(log.warnings()).isEmpty();

            assertThatThrownBy(() -> get(call(Caller.UNI_ON_A_LOOP, 1, this::counted)))
                    .hasMessageContaining("IDEMPOTENT-381");
            assertThat(log.warnings()).singleElement().asString().startsWith("IDEMPOTENT-381 ");
        }
    }
}
