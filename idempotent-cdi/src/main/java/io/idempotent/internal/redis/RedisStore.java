// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.redis;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

import io.idempotent.internal.redis.Scripts.Step;
import io.idempotent.internal.settings.Settings;
import io.idempotent.internal.store.RecordCache;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;
import org.jspecify.annotations.Nullable;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisClient;

/**
 * Records in Redis, one packed string each; every step is one round trip. Redis is volatile: nothing here
 * survives the loss of its data, and there is no fencing token. Thread-safe.
 *
 * <p>The client that it is given is never shut down here. It may go on trying after its caller has given up: a step can
 * run late, and twice.
 */
public final class RedisStore implements IdempotencyStore, RecordCache, AutoCloseable {

    private final RedisSender sender;
    private final int renewalBatchSize;
    private final Scripts scripts;
    private final RedisRenewal renewal;
    private final SecondFingerprints secondFingerprints;
    private final Duration timeout;

    /**
     * A store over a client, which need not be connected yet.
     *
     * @param client the client, whose owner shuts it down
     * @param keyPrefix what the records' names begin with: 1 to 64 letters, digits, colons, dots, underscores or
     *     hyphens. Another prefix makes all former records unknown, which is wanted after a database was restored
     * @param timeout how long a caller waits for a reply at most, whatever the timeouts of the client are
     * @throws IllegalArgumentException if the prefix has other characters
     */
    public RedisStore(RedissonClient client, String keyPrefix, Duration timeout) {
        this(client, keyPrefix, timeout, Settings.Sharing.IF_SAFE);
    }

    RedisStore(RedissonClient client, String keyPrefix, Duration timeout, Settings.Sharing sharing) {
        this(
                new RedisSender(client, sharing, (node, name) -> SharedConnection.to(node, name, timeout)),
                Scripts.load(keyPrefix),
                renewalBatchSize(client),
                timeout);
    }

    RedisStore(
            RedissonClient client,
            Scripts scripts,
            Duration timeout,
            BiFunction<RedisClient, String, SharedConnection> opening) {
        this(new RedisSender(client, Settings.Sharing.ALWAYS, opening), scripts, renewalBatchSize(client), timeout);
    }

    private static int renewalBatchSize(RedissonClient client) {
        return client.getConfig().isClusterConfig() ? RedisRenewal.ONE_SLOT_EACH : RedisRenewal.MAX_PER_SCRIPT;
    }

    private RedisStore(RedisSender sender, Scripts scripts, int renewalBatchSize, Duration timeout) {
        this.sender = sender;
        this.scripts = scripts;
        this.renewalBatchSize = renewalBatchSize;
        this.timeout = timeout;
        this.renewal = new RedisRenewal(sender::sendAll, scripts, renewalBatchSize, timeout);
        this.secondFingerprints = new SecondFingerprints(sender, scripts, timeout);
    }

    /**
     * The records of one database. A success is stored as a marker, and read with an empty outcome whatever the fingerprint.
     *
     * @param identity tells the database from others that share this Redis
     * @param maxTimeout caps the timeout, since these calls can continue without Redis
     * @return a store that lives as long as this one
     */
    public RedisStore inFrontOf(Digest identity, Duration maxTimeout) {
        return new RedisStore(
                sender,
                scripts.ofDatabase(identity),
                renewalBatchSize,
                timeout.compareTo(maxTimeout) < 0 ? timeout : maxTimeout);
    }

    @Override
    public Acquisition acquire(Reservation reservation) {
        Hold hold = reservation.hold();
        Step step = scripts.acquire(hold, reservation.lease());
        return secondFingerprints.saving(
                reservation,
                matches -> execute(
                        step,
                        reply ->
                                PackedRecord.acquisition(reply, step.arguments().get(0), hold, matches),
                        Acquisition::unavailable,
                        unknown -> releaseAfter(unknown, hold)));
    }

    @Override
    public Acquisition inspect(Digest digest, Predicate<Fingerprint> matches) {
        return execute(
                scripts.read(digest),
                reply -> PackedRecord.inspection(reply, matches),
                Acquisition::unavailable,
                nothingWasWritten -> {});
    }

    @Override
    public Transition complete(Hold hold, Completion completion) {
        if (completion.outcome().isPresent()) {
            return transition(scripts.complete(hold, completion.outcome().get(), completion.retention()));
        }
        // A completion of this owner, by an earlier run of this step, stays what it is.
        Transition released = release(hold);
        return released == Transition.ALREADY_COMPLETED ? Transition.APPLIED : released;
    }

    @Override
    public Transition amendApart(Hold hold, Bytes outcome) {
        return transition(scripts.amend(hold, outcome));
    }

    @Override
    public Transition release(Hold hold) {
        return transition(scripts.release(hold));
    }

    @Override
    public Transition evict(Hold record) {
        return transition(scripts.evict(record));
    }

    @Override
    public Transition overwrite(Hold record, Duration retention) {
        return transition(scripts.overwrite(record, retention));
    }

    @Override
    public List<Renewal.Answer> renew(List<Renewal> renewals) {
        try {
            return renewal.renew(renewals);
        } catch (Throwable failure) {
            RedisSender.debug("Leases could not be renewed", failure);
            return Collections.nCopies(renewals.size(), Renewal.Answer.UNKNOWN);
        }
    }

    private Transition transition(Step step) {
        return execute(step, PackedRecord::transition, Transition::unavailable, unknown -> retryIfOpen(unknown, step));
    }

    /** Runs one step. Without a clear reply the store is unavailable. */
    private <A> A execute(
            Step step,
            Function<List<?>, A> read,
            Function<Throwable, A> unavailable,
            Consumer<CompletableFuture<?>> unknown) {
        long until = System.nanoTime() + timeout.toNanos();
        CompletableFuture<@Nullable List<?>> sent;
        try {
            sent = sender.send(step);
        } catch (Throwable notSent) {
            return unavailable.apply(redacted(notSent));
        }
        try {
            sent = sender.settled(step, sent, until);
            List<?> reply = sent.isDone() ? sent.get() : sent.get(until - System.nanoTime(), TimeUnit.NANOSECONDS);
            return read.apply(Objects.requireNonNull(reply));
        } catch (Throwable failure) {
            unknown.accept(sent);
            return unavailable.apply(redacted(failure));
        }
    }

    /** Stands in for a failure of the client, whose message names the record and quotes what was sent. */
    private static Throwable redacted(Throwable failure) {
        Throwable own = RedisSender.unwrapped(failure);
        Throwable substitute = new IllegalStateException(
                "Redis gave no clear reply: " + own.getClass().getName());
        substitute.setStackTrace(own.getStackTrace());
        return substitute;
    }

    /** Retries an abandoned step for a caller that has stopped waiting, for example after an interrupt. */
    @SuppressWarnings("FutureReturnValueIgnored") // its caller has been told that the step is in doubt
    private void retryIfOpen(CompletableFuture<?> sent, Step step) {
        sent.thenAccept(reply -> {
            if (reply == null) {
                sender.byScript(step);
            }
        });
    }

    /**
     * Releases what an acquire without a reply may have taken, when that acquire is over. Best effort: if it fails, or
     * overtakes an acquire that is still under way, the record expires with its lease.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the inner step is waited for by the next line
    private void releaseAfter(CompletableFuture<?> acquire, Hold hold) {
        CompletableFuture<?> unused = acquire.handle((reply, failure) -> sender.byScript(scripts.release(hold)))
                .thenCompose(release -> release)
                .whenComplete((reply, failure) -> {
                    if (failure != null) {
                        RedisSender.debug(
                                "A record that may be held could not be released; it expires with its lease", failure);
                    }
                });
    }

    @Override
    public boolean completesInTransaction() {
        return false;
    }

    /** Closes the connection that callers share. The client stays as it is, and steps may still be taken. */
    @Override
    public void close() {
        sender.close();
    }
}
