// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.store;

import java.util.function.Predicate;

import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Reservation;

/**
 * An argument for {@link IdempotencyStore#inspect} that can also use a record's {@linkplain
 * Reservation#secondFingerprint second fingerprint}. The library's own stores offer that fingerprint. A custom store
 * sees an ordinary predicate, and its records then count as having none.
 */
@FunctionalInterface
public interface RecordMatcher extends Predicate<Fingerprint> {
    /** Returns the predicate itself if it is a matcher, and otherwise a matcher that ignores second fingerprints. */
    static RecordMatcher of(Predicate<Fingerprint> matches) {
        return matches instanceof RecordMatcher matcher ? matcher : (stored, isSecond) -> matches.test(stored);
    }

    /**
     * Returns whether the record belongs to the call.
     *
     * @param stored the record's fingerprint
     * @param isSecond tests whether a value is the record's second fingerprint. Redis can only look that value up, and
     *     cannot return it
     */
    boolean matches(Fingerprint stored, Predicate<Fingerprint> isSecond);

    @Override
    default boolean test(Fingerprint stored) {
        return matches(stored, second -> false);
    }
}
