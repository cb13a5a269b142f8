// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.function.Predicate;

/** Finds the decimal with the fewest digits that parses back to a finite floating-point number. */
final class FewestDigits {
    // A decimal with at most this many digits comes back unchanged from a normal double or float (IEEE 754).
    private static final int EXACT_DOUBLE_DIGITS = 15;
    private static final int EXACT_FLOAT_DIGITS = 6;

    private FewestDigits() {}

    /** Returns the plain text of that decimal. For most numbers it is the JDK's string, so no decimal is built. */
    static String text(double value) {
        String printed = Double.toString(value);
        int scale = printed.length() - printed.indexOf('.') - 1;
        boolean isPlainFraction = printed.indexOf('E') < 0 && !printed.endsWith(".0");
        return isPlainFraction && !mayDiffer(value, scale) ? printed : CanonicalForms.text(of(value));
    }

    static BigDecimal of(double value) {
        BigDecimal printed = BigDecimal.valueOf(value);
        return Math.abs(value) >= Double.MIN_NORMAL && isStoredForm(printed, value, EXACT_DOUBLE_DIGITS)
                ? printed
                : search(value, decimal -> Double.parseDouble(decimal) == value);
    }

    static BigDecimal of(float value) {
        BigDecimal printed = new BigDecimal(Float.toString(value));
        return Math.abs(value) >= Float.MIN_NORMAL && isStoredForm(printed, value, EXACT_FLOAT_DIGITS)
                ? printed
                : search(value, decimal -> Float.parseFloat(decimal) == value);
    }

    /**
     * Returns whether the JDK's shortest decimal of a normal number is certain to be what {@link #search} finds. The
     * JDK rounds a tie to even, and can be one digit shorter at a power of two.
     *
     * @param exactDigits how many digits always come back unchanged from the number's type (IEEE 754)
     */
    private static boolean isStoredForm(BigDecimal printed, double value, int exactDigits) {
        return printed.precision() <= exactDigits || !mayDiffer(value, printed.scale());
    }

    private static boolean mayDiffer(double value, int scale) {
        double size = Math.abs(value);
        double doubled = Math.scalb(size, scale + 1);
        boolean isTie = doubled == Math.rint(doubled) && doubled % 2 == 1;
        boolean isPowerOfTwo = size == Math.scalb(1.0, Math.getExponent(size));
        return isTie || isPowerOfTwo;
    }

    /** Rounds the exact value to more and more digits, until the decimal parses back. This defines the stored form. */
    private static BigDecimal search(double value, Predicate<String> readsBack) {
        BigDecimal exact = new BigDecimal(value);
        for (int digits = 1; ; digits++) {
            BigDecimal rounded = exact.round(new MathContext(digits));
            if (readsBack.test(rounded.toString())) {
                return rounded;
            }
        }
    }
}
