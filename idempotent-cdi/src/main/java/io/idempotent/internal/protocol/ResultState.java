// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.spi.Completion;
import org.jspecify.annotations.Nullable;

/** Tracks the outcome that duplicates will get, from its serialization until it is ready to be committed or stored. */
public sealed interface ResultState {

    record None() implements ResultState {}

    /**
     * The serialized outcome was written to the key's record in the method's transaction, and takes effect if that
     * transaction commits.
     */
    record Written(StoreEntry entry) implements ResultState {}

    /**
     * The method returned, and the library has allowed its transaction to commit.
     *
     * @param written the outcome that was written to the record; empty if nothing was written, because only the
     *     application's reconciler can find out whether the call took effect
     */
    record Accepted(Optional<StoreEntry> written, @Nullable Object result) implements ResultState {}

    /**
     * The library itself made the commit fail. The reason is retained because the container reports only a rollback.
     */
    record Vetoed(RuntimeException reason) implements ResultState {}

    /** The outcome is serialized and ready to be stored outside the method's transaction. */
    record Serialized(StoreEntry entry) implements ResultState {}

    /** The outcome had to be stored outside the method's transaction, but could not be serialized. */
    record Unstorable(RuntimeException reason) implements ResultState {}

    /**
     * The serialized result or exception of a call, ready for the store.
     *
     * @param outcome the outcome that the {@code IdempotencyEvent} reports if the call ends with this entry
     * @param isUndeclared whether the entry is an exception that neither {@code replayOn} nor {@code dontRollbackOn}
     *     lists
     */
    record StoreEntry(Completion completion, Outcome outcome, boolean isUndeclared) {}

    /** Returns the outcome that was last serialized or written to the record, whether or not it has been committed. */
    default Optional<StoreEntry> latest() {
        return switch (this) {
            case Written(StoreEntry entry) -> Optional.of(entry);
            case Serialized(StoreEntry entry) -> Optional.of(entry);
            case Accepted accepted -> accepted.written();
            case None _, Vetoed _, Unstorable _ -> Optional.empty();
        };
    }

    /**
     * Returns whether the method returned and its transaction went on to the commit. If so, an exception from the call
     * was thrown by the commit, not by the method.
     */
    default boolean reachedCommit() {
        return this instanceof Accepted || this instanceof Vetoed;
    }

    /**
     * Returns the state after an outcome was written to the record. The state {@link Accepted} is preserved, because a
     * result is written a second time if JPA changes it just before the commit.
     */
    default ResultState written(StoreEntry entry) {
        return this instanceof Accepted accepted
                ? new Accepted(Optional.of(entry), accepted.result())
                : new Written(entry);
    }
}
