// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.call;

import java.time.Duration;

import io.idempotent.spi.Completion;

/**
 * How often a key may run. The record of a run is retained until the next run is due, and a
 * call that is still running holds its key as any other does.
 */
public record Period(Duration length) {

    private static final int TOLERANCE_SHARE = 10;

    /** More than the margin that a database may add to a retention. */
    private static final Duration MAX_TOLERANCE = Duration.ofSeconds(15);

    /** The least time between the starts of two runs. */
    Duration spacing() {
        return Definition.longer(length.minus(length.dividedBy(TOLERANCE_SHARE)), length.minus(MAX_TOLERANCE));
    }

    /** Stores count a retention from the completion, in whole milliseconds, and need a positive one. */
    Completion remainder(Completion completion, Duration sinceStart) {
        Duration left = Duration.ofMillis(Math.max(1, spacing().toMillis() - sinceStart.toMillis()));
        return completion
                .outcome()
                .map(outcome -> Completion.keep(outcome, left, completion.failure()))
                .orElse(completion);
    }
}
