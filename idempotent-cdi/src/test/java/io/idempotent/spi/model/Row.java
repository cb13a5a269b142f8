// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi.model;

import java.time.Instant;
import java.util.Optional;

import io.idempotent.spi.Bytes;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;

/** The record of a key, with the fields that the Javadoc of {@code IdempotencyStore} lists. */
record Row(State state, Hold hold, Optional<Fingerprint> second, Instant since, Instant until, Bytes outcome) {
    static final Bytes NO_OUTCOME = Bytes.of(new byte[0]);

    enum State {
        RUNNING,
        SUCCEEDED,
        RELEASED
    }

    Row with(State newState, Instant newUntil, Bytes newOutcome) {
        return new Row(newState, hold, second, since, newUntil, newOutcome);
    }

    Row endingAt(Instant time) {
        return with(state, time, outcome);
    }
}
