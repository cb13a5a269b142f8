// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.redis;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;

import io.idempotent.internal.redis.Scripts.Step;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Reservation;
import org.jspecify.annotations.Nullable;

/**
 * Stores the second fingerprint of a payload if Redis is the only store. That fingerprint ignores the order of fields
 * and null fields. A {@link PackedRecord} has no spare bytes that earlier releases would ignore, so each second
 * fingerprint is a separate Redis key.
 *
 * <p>That key is valid regardless of who owns the record. It is therefore written just before the record, in the same
 * round trip, and is never deleted before it expires. It is read only if the first fingerprints differ. Thread-safe.
 */
final class SecondFingerprints {
    /**
     * Extra time for which a second fingerprint is stored. A record's retention starts when its call ends, and lease
     * renewals can delay that end.
     */
    private static final Duration LONG_CALL = Duration.ofHours(1);

    private final RedisSender sender;
    private final Scripts scripts;
    private final Duration timeout;

    SecondFingerprints(RedisSender sender, Scripts scripts, Duration timeout) {
        this.sender = sender;
        this.scripts = scripts;
        this.timeout = timeout;
    }

    /**
     * Calls {@code acquire}, and meanwhile saves the reservation's second fingerprint if it has one.
     *
     * @param acquire acquires the record. It receives a predicate that tests whether a stored fingerprint matches the
     *     call, and that throws if Redis does not reply
     */
    Acquisition acquireAndSave(Reservation reservation, Function<Predicate<Fingerprint>, Acquisition> acquire) {
        long until = System.nanoTime() + timeout.toNanos();
        Predicate<Fingerprint> matches = stored -> reservation.matches(stored, Optional.empty())
                || reservation
                        .secondFingerprintBeside(stored)
                        .filter(second -> isSaved(scripts.findSecond(reservation.digest(), second), until))
                        .isPresent();
        Optional<Fingerprint> second = reservation.secondFingerprint();
        if (second.isEmpty()) {
            return acquire.apply(matches);
        }
        Duration time = reservation.retention().plus(reservation.lease()).plus(LONG_CALL);
        Step save = scripts.saveSecond(reservation.digest(), second.get(), time);
        CompletableFuture<@Nullable List<?>> sent = sent(save);
        Acquisition reply = acquire.apply(matches);
        try {
            await(save, sent, until);
        } catch (RuntimeException failure) {
            // The call can continue. Its retries are then compared by the first fingerprint only.
            RedisSender.debug("A second fingerprint could not be saved", failure);
        }
        return reply;
    }

    private boolean isSaved(Step find, long until) {
        return await(find, sent(find), until).get(0).equals(1L);
    }

    private CompletableFuture<@Nullable List<?>> sent(Step step) {
        try {
            return sender.send(step);
        } catch (RuntimeException notSent) {
            return CompletableFuture.failedFuture(notSent);
        }
    }

    private List<?> await(Step step, CompletableFuture<@Nullable List<?>> sent, long until) {
        try {
            return Objects.requireNonNull(
                    sender.awaitOrResend(step, sent, until).get(until - System.nanoTime(), TimeUnit.NANOSECONDS));
        } catch (InterruptedException | ExecutionException | TimeoutException failure) {
            throw new CompletionException(RedisSender.unwrapped(failure));
        }
    }
}
