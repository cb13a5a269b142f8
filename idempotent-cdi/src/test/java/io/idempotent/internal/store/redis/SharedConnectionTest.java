// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Transition;
import io.idempotent.testing.ConcurrentCalls;
import io.idempotent.testing.CorruptReplies;
import io.idempotent.testing.CorruptReplies.Fault;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.FaultProxy;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.redisson.client.RedisClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Callers share a connection whose replies are corrupted at each byte position in turn. No caller may get another
 * caller's reply, which would cause a second run or replay the wrong result.
 */
@Tag("slow")
class SharedConnectionTest {
    private static final RedisProcess REDIS = RedisProcess.started();
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Duration LOOK = Duration.ofMillis(5);
    private static final Duration BOUND = Duration.ofMinutes(15);
    private static final int CALLERS = 8;

    @AfterAll
    static void stop() {
        REDIS.close();
    }

    /** Takes a new key from reservation to replay, with values that no other caller uses, and checks each reply. */
    private static void checkReplies(RedisStore store, String name) {
        Hold hold = Samples.hold();
        Hold other = new Hold(hold.digest(), hold.fingerprint(), Owner.fresh(), hold.fence());
        Bytes outcome = Bytes.of(name.getBytes(StandardCharsets.UTF_8));

        assertThat(store.acquire(Samples.reservation(hold))).isEqualTo(new Acquisition.Acquired(hold, false));
        assertThat(store.acquire(Samples.reservation(other))).isInstanceOf(Acquisition.InProgress.class);
        assertThat(store.release(other)).isEqualTo(Transition.NOT_OWNER);
        assertThat(store.complete(hold, Completion.keep(outcome, Samples.RETENTION, Optional.empty())))
                .isEqualTo(Transition.APPLIED);
        Acquisition replay = store.acquire(Samples.reservation(other));
        assertThat(replay).isInstanceOf(Acquisition.Succeeded.class);
        assertThat(((Acquisition.Succeeded) replay).outcome()).isEqualTo(outcome);
    }

    private static void callUntil(
            BooleanSupplier isEnough, FaultProxy wire, BiFunction<RedisClient, String, SharedConnection> opening)
            throws Exception {
        try (RedisBackend client = Samples.backend(Samples.settings(wire.address(), PATIENCE));
                RedisStore store = new RedisStore(
                        new RedisSender(client::client, true, opening), Scripts.load("idempotent:"), PATIENCE)) {
            long until = System.nanoTime() + BOUND.toNanos();
            ConcurrentCalls.once(CALLERS, BOUND, caller -> {
                for (int call = 0; !isEnough.getAsBoolean(); call++) {
                    checkReplies(store, caller + "-" + call);
                    assertThat(System.nanoTime() - until).isNegative();
                }
            });
        }
    }

    private static SharedConnection impatient(RedisClient node, String name) {
        return new SharedConnection(LOOK, Duration.ZERO).startConnecting(node, name);
    }

    @Test
    void wireCorrupted_givesNobodyAnothersReply() throws Exception {
        spoil(8);
    }

    /** The 150 bytes cover the longest replies on the shared connection. */
    @Test
    @Tag("nightly")
    void wireCorruptedAtEveryByte_givesNobodyAnothersReply() throws Exception {
        spoil(150);
    }

    private static void spoil(int bytes) throws Exception {
        CorruptReplies replies = new CorruptReplies(LOOK.multipliedBy(10), Fault.values());
        try (FaultProxy wire = FaultProxy.before(REDIS, replies)) {
            callUntil(() -> replies.injected() > bytes * Fault.values().length, wire, SharedConnectionTest::impatient);
        }
    }

    /**
     * Redis 6.2 rejects the command, as any Redis does with an unknown option. With NX twice, Redis ignores the GET.
     */
    @ParameterizedTest
    @CsvSource({"GET, 0", "UNKNOWN, 1", "NX, 1"})
    void reservation_usesSetWithGet_onlyWhereTheNodeHasShownThatItWorks(String understood, long gets) {
        try (FaultProxy node = FaultProxy.before(REDIS, () -> new SetOption(understood));
                RedisBackend client = Samples.backend(Samples.settings(node.address(), PATIENCE))) {
            Eventually.holds(PATIENCE, () -> {
                long scriptsBefore = REDIS.scriptCalls();
                long getsBefore = REDIS.calls("get");
                client.store().acquire(Samples.reservation(Samples.hold()));
                return REDIS.scriptCalls() == scriptsBefore && REDIS.calls("get") == getsBefore + gets;
            });
            checkReplies(client.store(), understood);
        }
    }

    /** A node that reads the option GET of SET as another word. */
    private record SetOption(String understood) implements FaultProxy.Link {
        @Override
        public byte[] request(InputStream client) throws IOException {
            return new String(FaultProxy.chunk(client), StandardCharsets.ISO_8859_1)
                    .replace("NX\r\n$3\r\nGET", "NX\r\n$" + understood.length() + "\r\n" + understood)
                    .getBytes(StandardCharsets.ISO_8859_1);
        }
    }

    @Test
    void callerOfASilentNode_waitsNoLongerThanItsTimeout() throws Exception {
        assertThat(acquireAtASilentNode(SharedConnectionTest::watched, watch -> {}, PATIENCE))
                .matches(Acquisition::isUnavailable);
    }

    @Test
    void connectionThatWakesNoCaller_isCaught() {
        assertThatThrownBy(() -> acquireAtASilentNode(Forgetful::opened, watch -> {}, Duration.ofSeconds(2)))
                .isInstanceOf(TimeoutException.class);
    }

    /** This connection does not wake callers at their timeout, so only the end of its thread can wake the caller. */
    @Test
    void threadOfTheConnectionIsStopped_noCallerIsLeftAsleep() throws Exception {
        assertThat(acquireAtASilentNode(Forgetful::opened, Thread::interrupt, PATIENCE))
                .matches(Acquisition::isUnavailable);
    }

    /** Also checks that the thread of the connection ends with the store. */
    private static Acquisition acquireAtASilentNode(
            BiFunction<RedisClient, String, SharedConnection> opening, Consumer<Thread> meanwhile, Duration bound)
            throws Exception {
        Set<Thread> others = watches();
        try (RedisProcess redis = RedisProcess.started();
                RedisBackend client = Samples.backend(Samples.settings(redis.address(), PATIENCE));
                RedisStore store = new RedisStore(
                        new RedisSender(client::client, true, opening),
                        Scripts.load("idempotent:"),
                        Duration.ofSeconds(1))) {
            // Both conditions must hold for the same call, because a failed call runs no script either.
            Eventually.holds(PATIENCE, () -> {
                long scriptsBefore = redis.scriptCalls();
                return store.acquire(Samples.reservation(Samples.hold())) instanceof Acquisition.Acquired
                        && redis.scriptCalls() == scriptsBefore;
            });
            redis.command("CLIENT", "PAUSE", "" + BOUND.toMillis(), "ALL");
            FutureTask<Acquisition> call = new FutureTask<>(() -> store.acquire(Samples.reservation(Samples.hold())));
            Thread caller = new Thread(call);
            caller.start();
            Eventually.holds(PATIENCE, () -> call.isDone() || caller.getState() == Thread.State.WAITING);
            watches().stream().filter(watch -> !others.contains(watch)).forEach(meanwhile);
            return call.get(bound.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            Eventually.holds(PATIENCE, () -> others.containsAll(watches()));
        }
    }

    private static Set<Thread> watches() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("idempotent-redis"))
                .collect(Collectors.toSet());
    }

    private static SharedConnection watched(RedisClient node, String name) {
        return SharedConnection.to(node, name, Duration.ofSeconds(1));
    }

    /** This connection is deliberately faulty: it does not wake callers whose reply is overdue. */
    private static final class Forgetful extends SharedConnection {
        private Forgetful() {
            super(Duration.ofMillis(100), Duration.ZERO);
        }

        static SharedConnection opened(RedisClient node, String name) {
            return new Forgetful().startConnecting(node, name);
        }

        @Override
        void wakeCallers() {}
    }

    /** This connection is deliberately faulty: after an error it fails the waiting callers, but stays in use. */
    private static final class GoingOn extends SharedConnection {
        GoingOn() {
            super(LOOK, Duration.ZERO);
        }

        @Override
        void end() {
            abandonSteps();
            for (Flush lost = inFlight.poll(); lost != null; lost = inFlight.poll()) {
                lost.abandonSteps();
            }
        }
    }

    @Test
    void connectionThatGoesOnAfterItFellOutOfStep_isCaught() throws IOException {
        CorruptReplies replies = new CorruptReplies(LOOK.multipliedBy(10), Fault.DELAY);
        try (FaultProxy wire = FaultProxy.before(REDIS, replies)) {
            assertThatThrownBy(() ->
                            callUntil(() -> false, wire, (node, name) -> new GoingOn().startConnecting(node, name)))
                    .hasCauseInstanceOf(AssertionError.class);
        }
    }
}
