// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.settings;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes the durations of annotations and settings. */
public final class Durations {
    /** Units are in lower case only, since the author of {@code 6M} may mean months. */
    private static final Pattern SHORT = Pattern.compile("(\\d{1,12})([a-z]+)");

    private static final List<Unit> UNITS = List.of(
            new Unit("d", ChronoUnit.DAYS),
            new Unit("h", ChronoUnit.HOURS),
            new Unit("m", ChronoUnit.MINUTES),
            new Unit("s", ChronoUnit.SECONDS),
            new Unit("ms", ChronoUnit.MILLIS));

    private record Unit(String symbol, ChronoUnit length) {}

    private Durations() {}

    /**
     * Parses a whole number with a unit, such as {@code 30s}, or ISO-8601.
     *
     * @throws java.time.format.DateTimeParseException for anything else, such as a bare number
     */
    public static Duration parse(String text) {
        Matcher parts = SHORT.matcher(text);
        return UNITS.stream()
                .filter(unit -> parts.matches() && unit.symbol().equals(parts.group(2)))
                .findFirst()
                .map(unit -> Duration.of(Long.parseLong(parts.group(1)), unit.length()))
                .orElseGet(() -> Duration.parse(text));
    }

    /** Writes a duration in the largest unit that divides it, or else in ISO-8601. */
    public static String format(Duration duration) {
        if (duration.isZero()) {
            return "0s";
        }
        // ISO-8601 can express more milliseconds than a long holds.
        boolean isCountable = !duration.isNegative() && duration.toSeconds() < Long.MAX_VALUE / 1000;
        return UNITS.stream()
                .filter(unit ->
                        isCountable && duration.truncatedTo(unit.length()).equals(duration))
                .findFirst()
                .map(unit -> duration.dividedBy(unit.length().getDuration()) + unit.symbol())
                .orElseGet(duration::toString);
    }

    /** Describes the allowed values of a setting. */
    static String describe(Duration least, Duration most) {
        return "a duration from " + range(least, most) + ", with a unit (ms, s, m, h, d) or in ISO-8601";
    }

    /** Writes two bounds for a message. */
    public static String range(Duration least, Duration most) {
        return format(least) + " to " + format(most);
    }
}
