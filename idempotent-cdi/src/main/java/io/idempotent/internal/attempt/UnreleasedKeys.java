// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.attempt;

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
import java.util.stream.Collectors;

import io.idempotent.internal.state.CompletionDecision.Action;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Doubt;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Transition;

/**
 * The keys that ended attempts of this node have left locked, each for a limited time. If the store was unavailable, the step that
 * unlocks the key is retried. Every step names its owner, so a late one does no harm. Thread-safe.
 */
public final class UnreleasedKeys {
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final Map<Digest, Key> keys = new ConcurrentHashMap<>();
    private final Set<IdempotencyStore> underWay = ConcurrentHashMap.newKeySet();
    private final Executor background;
    private final LongSupplier ticker;
    private final AtomicLong lastRound;

    /** The step is empty if the key is meant to stay locked, as after a timeout. */
    private record Key(Digest digest, IdempotencyStore store, Optional<Supplier<Transition>> step, long expiresAt) {}

    public UnreleasedKeys(Executor background, LongSupplier ticker) {
        this.background = background;
        this.ticker = ticker;
        this.lastRound = new AtomicLong(ticker.getAsLong());
    }

    /** Notes the store's reply to an action that ends an attempt. */
    public void replied(Attempt attempt, Action action, Transition reply) {
        Optional<Supplier<Transition>> step = reply.isUnavailable() ? unlocking(attempt, action) : Optional.empty();
        if (step.isPresent() || action == Action.LET_EXPIRE) {
            add(attempt, step, attempt.call().definition().lease());
        }
    }

    void add(Attempt attempt, Optional<Supplier<Transition>> step, Duration timeout) {
        Digest digest = attempt.hold().digest();
        keys.put(digest, new Key(digest, attempt.store(), step, ticker.getAsLong() + timeout.toNanos()));
    }

    /** Refers to no result or exception of the attempt. */
    private static Optional<Supplier<Transition>> unlocking(Attempt attempt, Action action) {
        IdempotencyStore store = attempt.store();
        Hold hold = attempt.hold();
        ChildKeys childKeys = attempt.childKeys();
        Duration lease = attempt.call().definition().lease();
        return switch (action) {
            case RELEASE -> Optional.of(() -> childKeys.afterRelease(store.release(hold)));
            case DOUBT -> Optional.of(() -> store.doubt(hold, Doubt.FAILED, Duration.ZERO));
            case DOUBT_AFTER_LEASE -> Optional.of(() -> store.doubt(hold, Doubt.ABANDONED, lease));
            case COMPLETE, CONFIRM ->
                attempt.completion().filter(Completion.FREE::equals).map(free -> () -> store.release(hold));
            default -> Optional.empty();
        };
    }

    /** Tells whether a key is left locked on purpose, because its work may go on. */
    public boolean isLeftToExpire(Digest digest) {
        Key key = keys.get(digest);
        return key != null && key.step().isEmpty();
    }

    /** Retries a key now. False if it stays locked. */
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

    /** One round. It waits for no store, and gives each store one thread at most. */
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

    /** Stops at the first failure. The order is random, so that one locked row does not hold up the others. */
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
