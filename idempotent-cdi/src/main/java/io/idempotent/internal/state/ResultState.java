// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.state;

import java.util.Optional;

import io.idempotent.IdempotencyEvent.Outcome;
import io.idempotent.spi.Completion;
import org.jspecify.annotations.Nullable;

/** What duplicates are to get, and how far it has come. */
public sealed interface ResultState {

    record None() implements ResultState {}

    /** The commit point wrote an entry, which counts if the transaction commits. */
    record Written(StoreEntry entry) implements ResultState {}

    /**
     * The method returned, and the commit point let its transaction go on to commit.
     *
     * @param written empty if only a reconciler can decide the call
     */
    record Accepted(Optional<StoreEntry> written, @Nullable Object result) implements ResultState {}

    /** The library failed the commit itself. The container reports only a rollback. */
    record Vetoed(RuntimeException reason) implements ResultState {}

    /** An entry that no transaction of the method carries is ready to be stored. */
    record Serialized(StoreEntry entry) implements ResultState {}

    /** Such an entry could not be made. */
    record Unstorable(RuntimeException reason) implements ResultState {}

    /**
     * What is stored.
     *
     * @param outcome how events name a call that ends with it
     * @param isUndeclared whether it is an exception that neither {@code replayOn} nor {@code dontRollbackOn} lists
     */
    record StoreEntry(Completion completion, Outcome outcome, boolean isUndeclared) {}

    /** The entry, whatever has become of it. */
    default Optional<StoreEntry> latest() {
        if (this instanceof Written written) {
            return Optional.of(written.entry());
        }
        if (this instanceof Serialized serialized) {
            return Optional.of(serialized.entry());
        }
        return this instanceof Accepted accepted ? accepted.written() : Optional.empty();
    }

    /** If so, an exception that comes back is the commit's, not the method's. */
    default boolean reachedCommit() {
        return this instanceof Accepted || this instanceof Vetoed;
    }

    /** JPA can change a result once more after it was accepted. */
    default ResultState written(StoreEntry entry) {
        return this instanceof Accepted accepted
                ? new Accepted(Optional.of(entry), accepted.result())
                : new Written(entry);
    }
}
