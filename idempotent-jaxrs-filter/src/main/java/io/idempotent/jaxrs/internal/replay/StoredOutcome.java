// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import io.idempotent.IdempotencyException;
import io.idempotent.jaxrs.internal.platform.Reflection;
import io.idempotent.spi.Beginning;
import org.jspecify.annotations.Nullable;

/** What the method returned or threw the first time, as it was read from the record. */
sealed interface StoredOutcome {
    record Result(@Nullable Object value) implements StoredOutcome {}

    record Thrown(Exception value) implements StoredOutcome {}

    static StoredOutcome of(Beginning stored) {
        try {
            return new Result(stored.method().call());
        } catch (Exception thrown) {
            return new Thrown(thrown);
        }
    }

    @Nullable
    Object value();

    /** Whether the record has no readable outcome beside its response. */
    default boolean isMissing() {
        return value() == null || value() instanceof IdempotencyException;
    }

    /** Ends as the method did, so that the application's mappers see a listed exception again. */
    default @Nullable Object get() {
        if (this instanceof Thrown thrown) {
            throw Reflection.<RuntimeException>rethrown(thrown.value());
        }
        return value();
    }
}
