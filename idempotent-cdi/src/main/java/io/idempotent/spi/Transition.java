// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.util.Optional;

import org.jspecify.annotations.Nullable;

/**
 * A store's reply to {@link IdempotencyStore#complete}, {@link IdempotencyStore#release} and
 * {@link IdempotencyStore#doubt}. A reply is one of the constants, or is created by {@link #unavailable}.
 */
public final class Transition {

    /** The store has applied the change, either now or when the same owner asked for it earlier. */
    public static final Transition APPLIED = new Transition("applied", null);

    /**
     * This owner has already completed the record, so the call is done and there is nothing to release. Only
     * {@code release} and {@code doubt} return this reply.
     */
    public static final Transition ALREADY_COMPLETED = new Transition("already completed", null);

    /** The attempt does not own the record, so nothing was changed. */
    public static final Transition NOT_OWNER = new Transition("not the owner", null);

    private final String name;
    private final @Nullable Throwable cause;

    private Transition(String name, @Nullable Throwable cause) {
        this.name = name;
        this.cause = cause;
    }

    /**
     * Creates the reply for a store that has failed. The change may or may not have been applied, so callers must never
     * treat this reply as one of the constants.
     *
     * @param cause the failure of the store
     * @return the reply
     */
    public static Transition unavailable(Throwable cause) {
        return new Transition("unavailable", cause);
    }

    /**
     * Returns whether the store was unavailable.
     *
     * @return true for a reply that {@link #unavailable} has created
     */
    public boolean isUnavailable() {
        return cause != null;
    }

    /**
     * Returns the failure that made the store unavailable.
     *
     * @return the cause; empty if the store gave a clear reply
     */
    public Optional<Throwable> cause() {
        return Optional.ofNullable(cause);
    }

    /** Returns only the name of the reply. The cause is omitted, because its message may identify the record. */
    @Override
    public String toString() {
        return name;
    }
}
