// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * Finds the decimal with the fewest digits that parses back to a finite floating-point number. {@code Double.toString}
 * is not used, because its output changed in JDK 19, and a number must give the same key on all nodes during a JDK
 * upgrade.
 */
final class FewestDigits {
    /** Every double comes back unchanged from a decimal with this many digits. */
    private static final int MOST_DIGITS = 17;

    // A decimal with at most this many digits comes back unchanged from a normal double or float (IEEE 754).
    private static final int EXACT_DOUBLE_DIGITS = 15;
    private static final int EXACT_FLOAT_DIGITS = 6;

    private static final long LOWEST_OF_MOST_DIGITS = 10_000_000_000_000_000L;

    /** Beyond this power of ten, the estimate's products could overflow or lose digits. */
    private static final int MAX_SCALE = 280;

    /** How close to a boundary an estimate may come, as a share of the last digit. Its error is far smaller. */
    private static final double MARGIN = 1e-9;

    /** The powers of ten that have been needed so far. Two threads may both compute one, which is harmless. */
    private static final @Nullable Power[] POWERS = new Power[2 * MAX_SCALE + 1];

    /** A power of ten as the sum of two doubles, which has about 32 digits. */
    private record Power(double high, double low) {
        static Power of(int exponent) {
            Power power = POWERS[MAX_SCALE + exponent];
            if (power == null) {
                BigDecimal exact = BigDecimal.ONE.scaleByPowerOfTen(exponent);
                double high = exact.doubleValue();
                power = new Power(high, exact.subtract(new BigDecimal(high)).doubleValue());
                POWERS[MAX_SCALE + exponent] = power;
            }
            return power;
        }
    }

    private FewestDigits() {}

    static BigDecimal of(double value) {
        double size = Math.abs(value);
        int fewest = size >= Double.MIN_NORMAL ? EXACT_DOUBLE_DIGITS : 1;
        return estimate(value, fewest, size - Math.nextDown(size), Math.ulp(size))
                .orElseGet(() -> search(value, fewest, decimal -> Double.parseDouble(decimal) == value));
    }

    static BigDecimal of(float value) {
        float size = Math.abs(value);
        int fewest = size >= Float.MIN_NORMAL ? EXACT_FLOAT_DIGITS : 1;
        return estimate(value, fewest, size - Math.nextDown(size), Math.ulp(size))
                .orElseGet(() -> search(value, fewest, decimal -> Float.parseFloat(decimal) == value));
    }

    /**
     * Rounds the exact value to more and more digits, until the decimal parses back. This defines the stored form.
     *
     * @param fewest the number of digits at which the search begins. A shorter decimal that parses back must be what
     *     rounding to this many digits gives, apart from trailing zeros
     */
    private static BigDecimal search(double value, int fewest, Predicate<String> readsBack) {
        BigDecimal exact = new BigDecimal(value);
        for (int digits = fewest; digits < MOST_DIGITS; digits++) {
            BigDecimal rounded = exact.round(new MathContext(digits));
            if (readsBack.test(rounded.toString())) {
                return rounded;
            }
        }
        return exact.round(new MathContext(MOST_DIGITS));
    }

    /**
     * Returns what {@link #search} would, in a fraction of its time, or empty if the arithmetic of doubles cannot tell.
     * The value is scaled to an integer of 17 digits and a fraction. A rounded decimal parses back if it is less than
     * halfway to the next floating-point number on its side.
     *
     * @param gapBelow the distance to the next number towards zero
     * @param gapAbove the distance to the next number away from zero
     */
    private static Optional<BigDecimal> estimate(double value, int fewest, double gapBelow, double gapAbove) {
        if (value == 0) {
            return Optional.of(BigDecimal.ZERO);
        }
        double size = Math.abs(value);
        int scale = MOST_DIGITS - 1 - (int) Math.floor(Math.log10(size));
        if (Math.abs(scale) > MAX_SCALE) {
            return Optional.empty();
        }
        Power power = Power.of(scale);
        double product = size * power.high();
        double rest = Math.fma(size, power.high(), -product) + size * power.low();
        long integer = (long) product + (long) Math.floor(rest);
        double fraction = rest - Math.floor(rest);
        if (integer < LOWEST_OF_MOST_DIGITS || integer >= 10 * LOWEST_OF_MOST_DIGITS) {
            return Optional.empty();
        }
        for (long unit = (long) Power.of(MOST_DIGITS - fewest).high(); ; unit /= 10) {
            double cutOff = (double) (integer % unit) + fraction;
            boolean roundsUp = cutOff > unit / 2.0;
            double distance = roundsUp ? unit - cutOff : cutOff;
            double reach = (roundsUp ? gapAbove : gapBelow) * power.high() / 2;
            if (Math.abs(cutOff - unit / 2.0) < MARGIN * unit || Math.abs(distance - reach) < MARGIN * unit) {
                return Optional.empty();
            }
            if (distance < reach || unit == 1) {
                long digits = integer - integer % unit + (roundsUp ? unit : 0);
                return Optional.of(BigDecimal.valueOf(value < 0 ? -digits : digits, scale));
            }
        }
    }
}
