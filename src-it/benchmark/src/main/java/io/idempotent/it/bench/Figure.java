// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

/**
 * One figure, and what was found.
 *
 * @param number which of the nine
 * @param what in words; figures with the same words share a row of the page
 * @param when which of that row; empty where it stands alone
 * @param value what was measured; NaN where nothing was
 * @param bound what was asked for, in words; a dash where nothing was
 * @param met whether it is; never where it was not measured
 * @param note how it was measured, or why not
 */
record Figure(int number, String what, String when, double value, String bound, boolean met, String note) {
    private static final int FIRST_OF_DATABASES = 7;
    private static final String TRIED = "only tried, on a small scale";
    private static final String NOT_ASKED = "–";

    static Figure atLeast(int number, String what, String when, double value, double bound, String note) {
        return new Figure(number, what, when, value, "≥ " + Series.number(bound), value >= bound, note);
    }

    static Figure atMost(int number, String what, String when, double value, double bound, String note) {
        return new Figure(number, what, when, value, "≤ " + Series.number(bound), value <= bound, note);
    }

    /** For comparison only. */
    static Figure told(int number, String what, String when, double value, String note) {
        return new Figure(number, what, when, value, NOT_ASKED, true, note);
    }

    static Figure notMeasured(int number, String what, String when, String bound, String why) {
        return new Figure(number, what, when, Double.NaN, bound, false, "not measured: " + why);
    }

    boolean isOfRedis() {
        return number < FIRST_OF_DATABASES;
    }

    boolean isMeasured() {
        return !Double.isNaN(value);
    }

    boolean isMissed() {
        return verdict().equals("missed");
    }

    String text() {
        return isMeasured() ? Series.number(value) : "not measured";
    }

    /** Its value, in bold type where it is missed. */
    String found() {
        return isMissed() ? "**" + text() + "**" : text();
    }

    String verdict() {
        if (note.startsWith(TRIED)) {
            return "only tried";
        }
        if (!isMeasured()) {
            return "not measured";
        }
        return bound.equals(NOT_ASKED) ? NOT_ASKED : met ? "met" : "missed";
    }

    /** What was only tried is met by nobody. */
    Figure tried() {
        return new Figure(number, what, when, value, bound, false, TRIED + "; " + note);
    }
}
