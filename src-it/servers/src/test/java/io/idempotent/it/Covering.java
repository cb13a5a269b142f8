// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

import io.idempotent.testing.Soak;

/** Shortens a generated test without leaving out any of the features that its cases have. */
public final class Covering {
    private Covering() {}

    /** Returns few cases that together have every feature of all cases. With {@code -Dsoak}, it returns all cases. */
    public static <T> List<T> sample(List<T> cases, Function<T, List<?>> features) {
        int most = cases.stream().map(features).mapToInt(List::size).max().orElse(0);
        Set<Object> covered = new HashSet<>();
        List<T> chosen = new ArrayList<>();
        // Cases that add many features are taken first.
        for (int least = most; least > 0; least--) {
            for (T candidate : cases) {
                Set<Object> added = new HashSet<>(features.apply(candidate));
                added.removeIf(covered::contains);
                if (added.size() >= least) {
                    covered.addAll(added);
                    chosen.add(candidate);
                }
            }
        }
        return Soak.length(chosen, cases);
    }

    /** Returns the pairs of three values, as the features of a case. */
    public static List<?> pairs(Object first, Object second, Object third) {
        return List.of(List.of(first, second), List.of(first, third), List.of(second, third));
    }
}
