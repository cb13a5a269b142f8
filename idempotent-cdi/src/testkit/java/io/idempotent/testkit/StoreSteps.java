// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.idempotent.Recovery;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;

import static org.assertj.core.api.Assertions.assertThat;

/** The steps and assertions that the contracts of a store share. */
record StoreSteps(StoreFixture fixture) {
    static final Duration LEASE = Duration.ofMinutes(5);
    static final Duration RETENTION = Duration.ofHours(1);
    static final Duration LONGEST_LEASE = Duration.ofDays(1);
    static final Duration LONGEST_RETENTION = Duration.ofDays(3650);

    /** Bounds the wait for a step that must end, generously enough for a busy machine. */
    private static final long PATIENCE_SECONDS = 120;

    /** How long a transaction stays open for a step that may be waiting for its lock. */
    private static final long LOCK_WAIT_MILLIS = 200;

    static Digest anyDigest() {
        byte[] content = new byte[Digest.LENGTH];
        ThreadLocalRandom.current().nextBytes(content);
        return new Digest(Bytes.of(content));
    }

    static Fingerprint fingerprint(int seed) {
        byte[] content = new byte[Fingerprint.LENGTH];
        content[0] = (byte) seed;
        return new Fingerprint(Bytes.of(content));
    }

    static Bytes outcome(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }

    static Completion keep(String text) {
        return Completion.keep(outcome(text), RETENTION, Optional.empty());
    }

    static Reservation reservation(Digest digest) {
        return reservation(digest, fingerprint(1), Optional.empty());
    }

    static Reservation reservation(Digest digest, Fingerprint fingerprint, Optional<Fingerprint> byName) {
        Reservation.Origin origin = new Reservation.Origin(Optional.empty(), "contract", "key");
        return new Reservation(
                digest,
                fingerprint,
                Owner.fresh(),
                LEASE,
                RETENTION,
                origin,
                Recovery.UNSPECIFIED,
                Optional.empty(),
                false,
                byName);
    }

    static Reservation reservation(Digest digest, Duration lease, Optional<Instant> usableUntil) {
        Reservation.Origin origin = reservation(digest).origin();
        return new Reservation(
                digest, fingerprint(1), Owner.fresh(), lease, RETENTION, origin, Recovery.UNSPECIFIED, usableUntil);
    }

    /** Returns the reservation of a new key, for an operation with this retention. */
    static Reservation retaining(Duration retention) {
        Reservation usual = reservation(anyDigest());
        return new Reservation(usual.digest(), usual.fingerprint(), usual.owner(), LEASE, retention, usual.origin());
    }

    /** Returns a completion whose outcome is no valid text, and whose retention overflows an int of milliseconds. */
    static Completion extreme() {
        byte[] everyValue = new byte[256];
        for (int i = 0; i < everyValue.length; i++) {
            everyValue[i] = (byte) i;
        }
        return Completion.keep(Bytes.of(everyValue), LONGEST_RETENTION, Optional.empty());
    }

    static Hold stranger(Hold hold) {
        return new Hold(hold.digest(), hold.fingerprint(), Owner.fresh(), hold.fence());
    }

    static Hold holdOf(Acquisition reply) {
        assertThat(reply).isInstanceOf(Acquisition.Acquired.class);
        return ((Acquisition.Acquired) reply).hold();
    }

    /** Shows the store's failure, which {@link Transition#toString()} leaves out. */
    static void assertApplied(Transition reply) {
        if (reply != Transition.APPLIED) {
            throw new AssertionError(
                    "Expected the reply 'applied', but got '" + reply + "'",
                    reply.cause().orElse(null));
        }
    }

    static void assertSucceeded(Acquisition reply, String text) {
        assertSucceeded(reply, keep(text));
    }

    static void assertSucceeded(Acquisition reply, Completion expected) {
        assertThat(reply).isInstanceOf(Acquisition.Succeeded.class);
        Acquisition.Succeeded found = (Acquisition.Succeeded) reply;
        assertThat(found.outcome()).isEqualTo(expected.outcome().orElseThrow());
        assertThat(found.remainingRetention()).as("the remaining retention").isCloseTo(expected.retention(), LEASE);
    }

    static void assertLockedForADay(Acquisition reply) {
        assertThat(reply)
                .isInstanceOfSatisfying(
                        Acquisition.InProgress.class,
                        running -> assertThat(running.remainingLease()).isCloseTo(LONGEST_LEASE, LEASE));
    }

    IdempotencyStore store() {
        return fixture.store();
    }

    void end(Digest digest) {
        fixture.end(digest);
    }

    Acquisition acquire(Digest digest) {
        return store().acquire(reservation(digest));
    }

    Acquisition claim(Digest digest) {
        return store().claim(reservation(digest), keep("presumed"));
    }

    Hold running() {
        return holdOf(acquire(anyDigest()));
    }

    /** Completes a record with the outcome "done". */
    Hold finish(Hold hold) {
        return finish(hold, keep("done"));
    }

    Hold finish(Hold hold, Completion completion) {
        assertApplied(store().completeApart(hold, completion));
        store().committed(hold, completion);
        return hold;
    }

    /** Returns whether the store has confirmed the renewal. */
    boolean renewForADay(Hold hold) {
        List<Renewal> renewals = List.of(new Renewal(hold, LONGEST_LEASE));
        boolean isConfirmed = store().renew(renewals).contains(Renewal.Answer.CONFIRMED);
        if (isConfirmed) {
            store().renewed(renewals);
        }
        return isConfirmed;
    }

    /** Returns a running record whose lease has expired. */
    Hold abandoned() {
        Hold hold = running();
        end(hold.digest());
        return hold;
    }

    Hold succeeded() {
        return finish(running());
    }

    Hold released() {
        Hold hold = running();
        assertApplied(store().release(hold));
        return hold;
    }

    void assertReplays(Hold hold, String text) {
        assertSucceeded(acquire(hold.digest()), text);
    }

    void assertRunning(Hold hold) {
        assertThat(acquire(hold.digest())).isInstanceOf(Acquisition.InProgress.class);
    }

    void assertFree(Hold hold) {
        assertThat(acquire(hold.digest())).isInstanceOf(Acquisition.Acquired.class);
    }

    /** Runs the work in a transaction, which commits unless the work throws. */
    <T> T committing(Callable<T> work) throws Exception {
        T result = inOpenTransaction(work);
        fixture.commit();
        return result;
    }

    <T> T rollingBack(Callable<T> work) throws Exception {
        T result = inOpenTransaction(work);
        fixture.rollback();
        return result;
    }

    /** Runs the work in a new transaction, which the caller must end unless the work throws. */
    <T> T inOpenTransaction(Callable<T> work) throws Exception {
        fixture.begin();
        try {
            return work.call();
        } catch (Exception | Error failure) {
            fixture.rollback();
            throw failure;
        }
    }

    /** Runs a step on another thread, and so outside this thread's transaction. */
    static <T> T elsewhere(Callable<T> step) {
        return resultOf(rival(step));
    }

    /**
     * Starts a step on another thread, and returns when it has ended or is probably waiting for a lock. A store does not
     * show that it waits, so a test must also pass if the step begins later.
     */
    static <T> Future<T> rival(Callable<T> step) {
        FutureTask<T> task = new FutureTask<>(step);
        try {
            start(task).join(LOCK_WAIT_MILLIS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return task;
    }

    /** Starts a step on another thread, and returns at once. */
    static <T> Future<T> inBackground(Callable<T> step) {
        FutureTask<T> task = new FutureTask<>(step);
        start(task);
        return task;
    }

    private static Thread start(Runnable task) {
        Thread thread = new Thread(task, "store-contract-rival");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    static <T> T resultOf(Future<T> step) {
        try {
            return step.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError("The test was interrupted", interrupted);
        } catch (ExecutionException | TimeoutException failure) {
            throw new AssertionError("The step of another thread failed, or did not end", failure);
        }
    }
}
