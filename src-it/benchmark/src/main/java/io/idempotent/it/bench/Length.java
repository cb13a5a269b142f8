// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.time.Duration;

/**
 * How long the whole is to measure. Starting servers, filling stores and warming up come on top.
 *
 * @param seconds of measuring; a part takes its share of them
 */
record Length(int seconds) {
    private static final int FULL = 150;

    static Length given() {
        return new Length(Integer.getInteger("bench.seconds", FULL));
    }

    /** Below it things are only tried, with fewer rows and rounds. */
    boolean isFull() {
        return seconds >= FULL;
    }

    /** A number of rounds, for this length instead of the full one. */
    int inProportion(int rounds) {
        return rounds * seconds / FULL;
    }

    /** A time, for this length instead of the full one. */
    Duration inProportion(Duration time) {
        return time.multipliedBy(seconds).dividedBy(FULL);
    }

    /** How much of something there is to be. */
    int scaled(int full) {
        return isFull() ? full : Math.max(1000, full / 50);
    }
}
