// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.util.Random;

/** Tests that can run for any length of time have a short run, and with {@code -Dsoak} a long one with the same assertions. */
public final class Soak {
    private Soak() {}

    /** The length of this run. */
    public static <T> T length(T usual, T soaking) {
        return Boolean.getBoolean("soak") ? soaking : usual;
    }

    /** Seeded by {@code -Dsoak.seed}. The seed fixes the sequence of choices, but not which thread gets each. */
    public static Random random() {
        return new Random(Long.getLong("soak.seed", 1));
    }
}
