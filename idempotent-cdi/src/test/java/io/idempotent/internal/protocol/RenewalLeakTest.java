// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.idempotent.IdempotencyException;
import io.idempotent.TransactionBoundary;
import io.idempotent.internal.cdi.runtime.Drivers;
import io.idempotent.internal.feature.waiting.Waiters;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.store.redis.RedisBackend;
import io.idempotent.internal.support.background.DaemonThreads;
import io.idempotent.internal.value.key.CanonicalValue;
import io.idempotent.internal.value.key.DigestEncoder;
import io.idempotent.internal.value.outcome.OutcomeFormat;
import io.idempotent.internal.value.result.CheckedResults;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;
import io.idempotent.testing.ConcurrentCalls;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.ForwardingStore;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.Soak;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Calls return, fail or are interrupted just when their lease is renewed. The renewal task runs as in an application,
 * with the real clock and a real Redis. Each method waits until the store is asked to renew its lease.
 */
@Tag("slow")
class RenewalLeakTest {
    private static final Random RANDOM = Soak.random();
    private static final Duration LEASE = Duration.ofSeconds(3);
    private static final Duration BOUND = Duration.ofMinutes(8);
    private static final int THREADS = 200;
    private static final int ROUNDS_OF_THE_WITNESS = 3;

    private final RedisProcess redis = RedisProcess.started();
    private final RedisBackend backend = RedisBackend.built(LeakTest.redis(redis.address()));
    private final Renewals renewals = Renewals.started(
            System::nanoTime, new DaemonThreads("renewals"), new DaemonThreads("renewals").unbounded());
    private final Drivers drivers = new Drivers(
            Optional::empty,
            renewals,
            new Waiters(1, length -> {}, System::nanoTime),
            Runnable::run,
            System::nanoTime,
            EventPublisher.NONE,
            Optional::empty,
            new StagedPools(),
            /* seesEclipseLink= */ false,
            /* evictJpaCaches= */ () -> {});
    private final Map<Owner, Stay> staying = new ConcurrentHashMap<>();
    private final RenewedStore store = new RenewedStore(backend.store());

    /** Represents a method that waits for the renewal of its lease, and is then woken or interrupted. */
    private record Stay(Thread thread, boolean isInterrupted, CountDownLatch renewed) {
        void letGo() {
            if (isInterrupted) {
                thread.interrupt();
            } else {
                renewed.countDown();
            }
        }
    }

    @AfterEach
    void stop() {
        renewals.close();
        backend.close();
        redis.close();
    }

    @Test
    void sixHundredCalls_leaveNothingToRenew_andNoKeyWithoutTtl() throws Exception {
        leaveNothing(600);
    }

    @Test
    @Tag("nightly")
    void thousandsOfCalls_leaveNothingToRenew_andNoKeyWithoutTtl() throws Exception {
        leaveNothing(Soak.length(3_000, 10_000));
    }

    private void leaveNothing(int calls) throws Exception {
        callAll(calls);
        assertThat(store.renewed).hasSizeGreaterThan(calls / 10);
        assertThat(whatIsRenewedBesideAWitness()).isEmpty();
        assertThat(redis.keysWithoutAnEnd()).isZero();
    }

    /** Shows that the tests above would detect a renewal that removes the expiry of a Redis key. */
    @Test
    void renewalThatRemovesTtl_isDetected() throws Exception {
        store.takesTheEndAway = true;
        callAll(THREADS);
        Eventually.holds(Duration.ofMinutes(1), () -> redis.keysWithoutAnEnd() > 0);
    }

    /** Shows that the tests above would detect an attempt that is never removed from the renewals. */
    @Test
    void leakedAttempt_isDetected() throws Exception {
        Call call = anyCall();
        Acquisition.Acquired answer = (Acquisition.Acquired) store.acquire(call.reservation(Owner.fresh()));
        renewals.add(new Attempt(call, answer.hold(), System::nanoTime, System.nanoTime()));
        assertThat(whatIsRenewedBesideAWitness()).containsExactly(answer.hold().owner());
    }

    private void callAll(int calls) throws Exception {
        ConcurrentCalls.once(THREADS, BOUND, thread -> {
            for (int i = thread; i < calls; i += THREADS) {
                call();
                assertThat(drivers.innermost()).isEmpty();
            }
        });
    }

    private void call() {
        try {
            drivers.sync()
                    .call(
                            anyCall(),
                            CallDriver.Caller.UNKNOWN,
                            attempt -> drivers.sync()
                                    .inside(attempt.orElseThrow(), () -> business(attempt.orElseThrow())));
        } catch (IdempotencyException | IllegalStateException | InterruptedException expected) {
            assertThat(expected).isNotNull();
        } catch (Exception unexpected) {
            throw new AssertionError(unexpected);
        } finally {
            endInterruption();
        }
    }

    /** Clears the interrupt flag, so that it does not affect the thread's next call. */
    @SuppressWarnings("ReturnValueIgnored")
    private static void endInterruption() {
        Thread.interrupted();
    }

    private Object business(Attempt attempt) throws InterruptedException {
        int end = RANDOM.nextInt(4);
        stay(attempt.hold().owner(), new Stay(Thread.currentThread(), end == 0, new CountDownLatch(1)));
        if (end == 1) {
            throw new IllegalStateException("the business failed");
        }
        if (end == 2) {
            Thread.currentThread().interrupt();
        }
        return "done";
    }

    /** Waits for a renewal. On a busy machine the lease can expire first, and then the call fails. */
    private void stay(Owner owner, Stay stay) throws InterruptedException {
        staying.put(owner, stay);
        try {
            if (!stay.renewed().await(LEASE.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("the lease was not renewed in time");
            }
        } finally {
            staying.remove(owner);
        }
    }

    /**
     * Runs one more call, the witness, through several renewals, and returns the other owners that were renewed
     * meanwhile. A leaked attempt would be among them.
     */
    private Set<Owner> whatIsRenewedBesideAWitness() throws Exception {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        CountDownLatch rounds = new CountDownLatch(ROUNDS_OF_THE_WITNESS);
        try {
            Future<Owner> witness = thread.submit(() -> witness(rounds));
            Owner owner = witness.get(240, TimeUnit.SECONDS);
            Set<Owner> others = ConcurrentHashMap.newKeySet();
            others.addAll(store.renewed);
            assertThat(others.remove(owner)).isTrue();
            return others;
        } finally {
            thread.shutdownNow();
        }
    }

    private Owner witness(CountDownLatch rounds) throws Exception {
        Object owner = drivers.sync().call(anyCall(), CallDriver.Caller.UNKNOWN, attempt -> {
            Owner own = attempt.orElseThrow().hold().owner();
            store.witness = own;
            store.roundsOfTheWitness = rounds;
            assertThat(rounds.await(240, TimeUnit.SECONDS)).isTrue();
            return own;
        });
        return (Owner) Objects.requireNonNull(owner);
    }

    private Call anyCall() {
        OutcomeFormat outcomes = CheckedResults.format("pay", new TextCodec(), String.class, 100, List.of());
        return new Call(
                TestOperations.of(
                        "pay", store, outcomes, TransactionBoundary.CALLERS, Map.of("lease", LEASE.toString())),
                DigestEncoder.digest(
                        Optional.empty(),
                        Optional.empty(),
                        "pay",
                        List.of(CanonicalValue.text(UUID.randomUUID().toString()))),
                Fingerprint.NONE,
                new Reservation.Origin(Optional.empty(), "pay", "key"));
    }

    /** Wakes or interrupts each waiting method just before its renewal is sent to Redis. */
    private final class RenewedStore extends ForwardingStore {
        private final Set<Owner> renewed = ConcurrentHashMap.newKeySet();
        private volatile boolean takesTheEndAway;
        private volatile Owner witness = Owner.fresh();
        private volatile CountDownLatch roundsOfTheWitness = new CountDownLatch(0);

        RenewedStore(IdempotencyStore store) {
            super(store);
        }

        @Override
        public List<Renewal.Answer> renew(List<Renewal> asked) {
            asked.forEach(renewal -> letGo(renewal.hold().owner()));
            List<Renewal.Answer> answers = super.renew(asked);
            if (takesTheEndAway) {
                redis.keys("*").forEach(key -> redis.command("PERSIST", key));
            }
            return answers;
        }

        /** Forgets the owners seen before the witness's first renewal, because their calls may have ended since. */
        private void letGo(Owner owner) {
            if (owner.equals(witness)) {
                if (roundsOfTheWitness.getCount() == ROUNDS_OF_THE_WITNESS) {
                    renewed.clear();
                }
                roundsOfTheWitness.countDown();
            }
            renewed.add(owner);
            Optional.ofNullable(staying.get(owner)).ifPresent(Stay::letGo);
        }
    }
}
