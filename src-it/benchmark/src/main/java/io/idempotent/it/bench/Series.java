// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

import org.apache.commons.math3.distribution.BinomialDistribution;

/** One number of every round. */
record Series(List<Double> values) {
    /** Round by round, since neighbours on the machine slow both down alike. */
    Series over(Series other) {
        return new Series(IntStream.range(0, values.size())
                .mapToObj(i -> values.get(i) / other.values.get(i))
                .toList());
    }

    double median() {
        List<Double> sorted = values.stream().sorted().toList();
        int half = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(half) : (sorted.get(half - 1) + sorted.get(half)) / 2;
    }

    /** The median and, in brackets, its 95 % confidence interval. With fewer than six values it is their range. */
    String text() {
        return number(median()) + " (" + number(low()) + "–" + number(high()) + ")";
    }

    double low() {
        return values.stream().sorted().toList().get(outliers());
    }

    double high() {
        return values.stream().sorted().toList().get(values.size() - 1 - outliers());
    }

    /** How many values lie on either side of the interval. The sign test assumes nothing about their distribution. */
    private int outliers() {
        return Math.max(0, new BinomialDistribution(values.size(), 0.5).inverseCumulativeProbability(0.025) - 1);
    }

    static String number(double value) {
        String format = Math.abs(value) >= 100 ? "%,.0f" : Math.abs(value) >= 10 ? "%.1f" : "%.2f";
        return String.format(Locale.ROOT, format, value);
    }
}
