// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import io.idempotent.internal.protocol.CompletionDecision.Action;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Doubt;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Transition;

/**
 * Remembers, for a limited time, the keys that are still locked although their attempt on this node has ended. If the
 * store was unavailable when a key was to be released, this class retries the release. Each retry names the attempt
 * that owns the key, so it cannot release a key that another attempt has acquired since. Thread-safe.
 */
public final class UnreleasedKeys {
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final Map<Digest, Key> keys = new ConcurrentHashMap<>();
    private final Set<IdempotencyStore> underWay = ConcurrentHashMap.newKeySet();
    private final Executor background;
    private final LongSupplier ticker;
    private final AtomicLong lastRound;

    /**
     * A key that is still locked. {@code step} retries the store operation that unlocks the key. It is empty if the key
     * must stay locked until its lease expires, for example after a timeout.
     */
    private record Key(Digest digest, IdempotencyStore store, Optional<Supplier<Transition>> step, long expiresAt) {}

    public UnreleasedKeys(Executor background, LongSupplier ticker) {
        this.background = background;
        this.ticker = ticker;
        this.lastRound = new AtomicLong(ticker.getAsLong());
    }

    /**
     * Remembers the attempt's key if it is still locked after the attempt has ended. Either the store was unavailable
     * for the action that unlocks the key, or the action was to let the lease expire.
     */
    void replied(Attempt attempt, Action action, Transition reply) {
        Optional<Supplier<Transition>> step =
                reply.isUnavailable() ? chooseUnlockStep(attempt, action) : Optional.empty();
        if (step.isPresent() || action == Action.LET_EXPIRE) {
            add(attempt, step, attempt.call().definition().lease());
        }
    }

    void add(Attempt attempt, Optional<Supplier<Transition>> step, Duration timeout) {
        Digest digest = attempt.hold().digest();
        keys.put(digest, new Key(digest, attempt.store(), step, ticker.getAsLong() + timeout.toNanos()));
    }

    /**
     * Returns a function that repeats an action for which the store was unavailable, or empty if the action is not
     * retried. The function does not refer to the attempt's result or exception, so these can be garbage collected.
     */
    private static Optional<Supplier<Transition>> chooseUnlockStep(Attempt attempt, Action action) {
        IdempotencyStore store = attempt.store();
        Hold hold = attempt.hold();
        UnaryOperator<Transition> afterRelease = attempt.afterRelease().orElse(UnaryOperator.identity());
        Duration lease = attempt.call().definition().lease();
        return switch (action) {
            case RELEASE -> Optional.of(() -> afterRelease.apply(store.release(hold)));
            case DOUBT -> Optional.of(() -> store.doubt(hold, Doubt.FAILED, Duration.ZERO));
            case DOUBT_AFTER_LEASE -> Optional.of(() -> store.doubt(hold, Doubt.ABANDONED, lease));
            case COMPLETE, CONFIRM ->
                attempt.completion().filter(Completion.FREE::equals).map(free -> () -> store.release(hold));
            default -> Optional.empty();
        };
    }

    /** Returns whether a key is left locked on purpose, because the work of its last attempt may still be running. */
    public boolean isLeftToExpire(Digest digest) {
        Key key = keys.get(digest);
        return key != null && key.step().isEmpty();
    }

    /** Retries the pending release of a key now, if there is one. Returns false if the key stays locked. */
    public boolean unlock(Digest digest) {
        Key key = keys.get(digest);
        return key == null || unlock(key);
    }

    private boolean unlock(Key key) {
        boolean isUnlocked = hasExpired(key)
                || key.step().filter(step -> !step.get().isUnavailable()).isPresent();
        if (isUnlocked) {
            keys.remove(key.digest(), key);
        }
        return isUnlocked;
    }

    private boolean hasExpired(Key key) {
        return ticker.getAsLong() - key.expiresAt() >= 0;
    }

    /**
     * Retries the failed releases of keys in the background, with at most one thread per store. This method does not
     * wait for a store.
     */
    public void retry() {
        if (keys.isEmpty() || ticker.getAsLong() - lastRound.get() < PAUSE.toNanos()) {
            return;
        }
        lastRound.set(ticker.getAsLong());
        keys.values().removeIf(this::hasExpired);
        keys.values().stream()
                .filter(key -> key.step().isPresent())
                .collect(Collectors.groupingBy(Key::store, Collectors.toCollection(ArrayList::new)))
                .forEach(this::handOff);
    }

    private void handOff(IdempotencyStore store, List<Key> ofStore) {
        if (underWay.add(store)) {
            try {
                background.execute(() -> unlockAll(store, ofStore));
            } catch (RejectedExecutionException stopping) {
                underWay.remove(store);
            }
        }
    }

    /**
     * Retries the releases of one store's keys, and stops at the first failure. The order is random, so that one locked
     * row does not hold up the other keys every time.
     */
    private void unlockAll(IdempotencyStore store, List<Key> ofStore) {
        try {
            Collections.shuffle(ofStore);
            for (Key key : ofStore) {
                if (!unlock(key)) {
                    return;
                }
            }
        } finally {
            underWay.remove(store);
        }
    }
}
