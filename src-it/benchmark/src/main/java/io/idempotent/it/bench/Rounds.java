// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.Callable;

/** Measures two rivals by turns, in slices so short that the machine's speed hardly changes between them. */
final class Rounds {
    static final Duration SLICE = Duration.ofMillis(80);

    private static final int FEWEST = 24;
    private static final int MOST = 80;

    /** A ratio whose interval is this narrow differs by less than 0.1 between two runs. */
    private static final double WIDTH = 0.07;

    private Rounds() {}

    /** The ratio of two rates in each round, until its interval is narrow. Every other round the rival goes first. */
    static Series ratio(Length length, Callable<Double> library, Callable<Double> rival) throws Exception {
        Series ratios = new Series(new ArrayList<>());
        do {
            ratios.values().add(library.call() / rival.call());
            ratios.values().add(1 / rival.call() * library.call());
        } while (ratios.values().size() < length.inProportion(MOST)
                && (ratios.values().size() < length.inProportion(FEWEST) || ratios.high() - ratios.low() > WIDTH));
        return ratios;
    }
}
