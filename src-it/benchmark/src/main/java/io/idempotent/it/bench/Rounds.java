// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** Measures two rivals by turns, in slices so short that the machine's speed hardly changes between them. */
final class Rounds {
    static final Duration SLICE = Duration.ofMillis(80);

    private static final int FEWEST = 24;
    private static final int MOST = 80;

    /** A ratio whose interval is this narrow differs by less than 0.1 between two runs. */
    private static final double WIDTH = 0.07;

    private Rounds() {}

    /** The ratio of two rates in each round, until its interval is narrow. */
    static Series ratio(Length length, Callable<Double> library, Callable<Double> rival) throws Exception {
        List<Series> rates = rates(length, List.of(library, rival));
        return rates.getFirst().over(rates.getLast());
    }

    /** The rates of each round, until the ratio of the first to the last is narrow. Every other round runs backwards. */
    static List<Series> rates(Length length, List<Callable<Double>> slices) throws Exception {
        List<Series> rates =
                slices.stream().map(_ -> new Series(new ArrayList<>())).toList();
        do {
            for (int i = 0; i < slices.size(); i++) {
                rates.get(i).values().add(slices.get(i).call());
            }
            for (int i = slices.size() - 1; i >= 0; i--) {
                rates.get(i).values().add(slices.get(i).call());
            }
        } while (needsMore(length, rates.getFirst().over(rates.getLast())));
        return rates;
    }

    private static boolean needsMore(Length length, Series ratios) {
        int rounds = ratios.values().size();
        return rounds < length.inProportion(MOST)
                && (rounds < length.inProportion(FEWEST) || ratios.high() - ratios.low() > WIDTH);
    }
}
