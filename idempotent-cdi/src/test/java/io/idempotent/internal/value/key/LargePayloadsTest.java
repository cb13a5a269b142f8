// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import io.idempotent.testing.Soak;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The fingerprints of a large payload cost little memory, and the shortcuts that save it change no fingerprint. */
class LargePayloadsTest {
    record Line(String sku, int count) {}

    @Test
    void longList_hasEachRiskOnce() {
        List<CollisionRisk> risks = new ArrayList<>();

        PayloadForms.of(IntStream.range(0, 100).mapToObj(i -> new Line("a", i)).toList(), "lines", risks);

        assertThat(risks).hasSize(1);
    }

    @Test
    void floatingPointNumber_hasTheFewestDigitsThatReadBack() {
        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            long digits = i % 10 == 0 ? 1 : random.nextLong() >> random.nextInt(64);
            double wide = Double.parseDouble("0." + Math.abs(digits) + "e" + random.nextInt(-325, 309));
            float narrow = Float.parseFloat("0." + Math.abs(digits) + "e" + random.nextInt(-46, 39));

            assertThat(Keys.payload(wide)).isEqualTo(shortest(wide, text -> Double.parseDouble(text) == wide));
            assertThat(Keys.payload(-narrow)).isEqualTo(shortest(-narrow, text -> Float.parseFloat(text) == -narrow));
        }
    }

    @Test
    void floatingPointNumberNearABoundary_hasTheFewestDigitsThatReadBack() {
        Random random = new Random(1);
        for (int i = 0; i < Soak.length(3_000, 3_000_000); i++) {
            double near = switch (i % 5) {
                case 0 -> Math.scalb(1.0, random.nextInt(-120, 120));
                case 1 -> Double.parseDouble("1e" + random.nextInt(-37, 38));
                case 2 -> random.nextLong() >> random.nextInt(64);
                case 3 -> random.nextInt(1 << 24) / 1024.0;
                default -> random.nextDouble();
            };
            double wide = near + random.nextInt(-2, 3) * Math.ulp(near);
            float narrow = (float) near + random.nextInt(-2, 3) * Math.ulp((float) near);

            assertThat(Keys.payload(wide)).isEqualTo(shortest(wide, text -> Double.parseDouble(text) == wide));
            assertThat(Keys.payload(narrow)).isEqualTo(shortest(narrow, text -> Float.parseFloat(text) == narrow));
        }
    }

    private static CanonicalValue shortest(double value, Predicate<String> readsBack) {
        BigDecimal exact = new BigDecimal(value);
        return Keys.payload(IntStream.rangeClosed(1, 17)
                .mapToObj(digits -> exact.round(new MathContext(digits)))
                .filter(rounded -> readsBack.test(rounded.toString()))
                .findFirst()
                .orElseThrow());
    }
}
