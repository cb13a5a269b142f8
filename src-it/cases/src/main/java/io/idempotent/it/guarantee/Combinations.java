// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

import io.idempotent.it.guarantee.Combination.Boundary;
import io.idempotent.it.guarantee.Combination.Duplicates;
import io.idempotent.it.guarantee.Combination.Encryption;
import io.idempotent.it.guarantee.Combination.Ending;
import io.idempotent.it.guarantee.Combination.Entry;
import io.idempotent.it.guarantee.Combination.Nesting;
import io.idempotent.it.guarantee.Combination.Store;
import io.idempotent.it.guarantee.Combination.Tenants;

/** Chooses combinations. {@code -Dguarantee.seed} chooses others. */
final class Combinations {
    private static final int MOST_VALUES = 32;

    private Combinations() {}

    /** All that are possible, shuffled. */
    static List<Combination> all() {
        List<Combination> all = new ArrayList<>();
        while (true) {
            Digits digits = new Digits(all.size());
            Combination next = new Combination(
                    digits.next(Entry.values()),
                    digits.next(Nesting.values()),
                    digits.next(Boundary.values()),
                    digits.next(Ending.values()),
                    digits.next(Duplicates.values()),
                    digits.next(Tenants.values()),
                    digits.next(Store.values()),
                    digits.next(Encryption.values()));
            if (digits.rest > 0) {
                break;
            }
            all.add(next);
        }
        all.removeIf(combination -> !combination.isPossible());
        Collections.shuffle(all, new Random(Long.getLong("guarantee.seed", 1)));
        return all;
    }

    /** Reads a number as one digit for each dimension. */
    private static final class Digits {
        private int rest;

        Digits(int number) {
            rest = number;
        }

        <T> T next(T[] values) {
            T value = values[rest % values.length];
            rest /= values.length;
            return value;
        }
    }

    /** One for each value of a projection. */
    static List<Combination> each(Predicate<Combination> among, Function<Combination, List<?>> projection) {
        Set<List<?>> seen = new HashSet<>();
        return all().stream()
                .filter(among)
                .filter(one -> seen.add(projection.apply(one)))
                .toList();
    }

    /** Few that together have every possible pair of values. Those that add many pairs are taken first. */
    static List<Combination> pairwise(Predicate<Combination> among) {
        List<Combination> all = all().stream().filter(among).toList();
        List<Combination> chosen = new ArrayList<>();
        BitSet covered = new BitSet();
        for (int least : new int[] {12, 7, 4, 2, 1}) {
            for (Combination candidate : all) {
                List<Integer> added = newPairs(candidate.values(), covered);
                if (added.size() >= least) {
                    added.forEach(covered::set);
                    chosen.add(candidate);
                }
            }
        }
        return chosen;
    }

    private static List<Integer> newPairs(List<Enum<?>> values, BitSet covered) {
        List<Integer> pairs = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
            for (int j = 0; j < i; j++) {
                int pair =
                        ((i * values.size() + j) * MOST_VALUES + values.get(i).ordinal()) * MOST_VALUES
                                + values.get(j).ordinal();
                if (!covered.get(pair)) {
                    pairs.add(pair);
                }
            }
        }
        return pairs;
    }
}
