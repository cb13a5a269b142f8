// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.time.Duration;
import java.util.Optional;

/**
 * Tells a store what to record when an attempt has finished: an outcome to replay, or the release of the key.
 *
 * @param outcome the serialized outcome that duplicates get, which the store does not interpret; empty if the key is
 *     released, so that the next call runs again
 * @param retention how long the record is retained
 * @param failure the exception's class name, for operators, if the call failed but committed; otherwise empty
 */
public record Completion(Optional<Bytes> outcome, Duration retention, Optional<String> failure) {

    /** The completion that stores nothing and releases the key, so that the next call runs again. */
    public static final Completion FREE = new Completion(Optional.empty(), Duration.ZERO, Optional.empty());

    /**
     * Creates a completion that marks the record as SUCCEEDED and stores an outcome.
     *
     * @param outcome the serialized outcome that duplicates get
     * @param retention how long the record is retained, positive
     * @param failure the exception's class name if the call failed but committed; otherwise empty
     * @return the completion
     */
    public static Completion keep(Bytes outcome, Duration retention, Optional<String> failure) {
        return new Completion(Optional.of(outcome), retention, failure);
    }
}
