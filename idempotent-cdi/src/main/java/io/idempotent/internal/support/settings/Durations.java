// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses and formats the durations in annotations and settings. */
public final class Durations {
    /**
     * Matches a number with a unit, such as {@code 30s}. Units must be in lower case, because someone who writes
     * {@code 6M} may mean months and not minutes.
     */
    private static final Pattern SHORT = Pattern.compile("(\\d{1,12})([a-z]+)");

    private static final List<Unit> UNITS = List.of(
            new Unit("d", "day", ChronoUnit.DAYS),
            new Unit("h", "hour", ChronoUnit.HOURS),
            new Unit("m", "minute", ChronoUnit.MINUTES),
            new Unit("s", "second", ChronoUnit.SECONDS),
            new Unit("ms", "millisecond", ChronoUnit.MILLIS));

    private record Unit(String symbol, String word, ChronoUnit length) {
        long count(Duration duration) {
            return duration.dividedBy(length.getDuration());
        }

        String spellOut(Duration duration) {
            return count(duration) + " " + word + (count(duration) == 1 ? "" : "s");
        }
    }

    private Durations() {}

    /**
     * Parses a whole number with a unit, such as {@code 30s}, or an ISO-8601 duration.
     *
     * @throws java.time.format.DateTimeParseException if the text has any other form, such as a number without a unit
     */
    public static Duration parse(String text) {
        Matcher parts = SHORT.matcher(text);
        if (parts.matches()) {
            for (Unit unit : UNITS) {
                if (unit.symbol().equals(parts.group(2))) {
                    return Duration.of(Long.parseLong(parts.group(1)), unit.length());
                }
            }
        }
        return Duration.parse(text);
    }

    /** Formats a duration in the largest unit that gives a whole number, or in ISO-8601 if there is no such unit. */
    public static String format(Duration duration) {
        if (duration.isZero()) {
            return "0s";
        }
        return findWholeUnit(duration)
                .map(unit -> unit.count(duration) + unit.symbol())
                .orElseGet(duration::toString);
    }

    /** Formats a duration like {@link #format}, but with a word for its unit, for example as "1 hour" or "90 minutes". */
    public static String spellOut(Duration duration) {
        return findWholeUnit(duration).map(unit -> unit.spellOut(duration)).orElseGet(duration::toString);
    }

    /** Returns the largest unit in which a duration is a whole number. */
    private static Optional<Unit> findWholeUnit(Duration duration) {
        // A duration that was given in ISO-8601 can have more milliseconds than fit into a long.
        boolean isCountable = !duration.isNegative() && duration.toSeconds() < Long.MAX_VALUE / 1000;
        return UNITS.stream()
                .filter(unit ->
                        isCountable && duration.truncatedTo(unit.length()).equals(duration))
                .findFirst();
    }

    /** Describes the allowed range and syntax of a duration setting, for an error message. */
    static String describe(Duration least, Duration most) {
        return "a duration from " + range(least, most) + ", with a unit (ms, s, m, h, d) or in ISO-8601";
    }

    /** Formats a range of durations for a message, for example "1s to 5m". */
    public static String range(Duration least, Duration most) {
        return format(least) + " to " + format(most);
    }

    /** Returns the longer of two durations. */
    public static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    /** Returns the shorter of two durations. */
    public static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /** Formats a measured time, for example as {@code 13d 23h 59m}. A time below ten seconds keeps its milliseconds. */
    public static String readable(Duration time) {
        if (time.toSeconds() < 10) {
            return format(Duration.ofMillis(time.toMillis()));
        }
        Duration rounded = time.plusMillis(500);
        return Stream.of(
                        rounded.toDays() + "d",
                        rounded.toHoursPart() + "h",
                        rounded.toMinutesPart() + "m",
                        rounded.toSecondsPart() + "s")
                .filter(part -> !part.startsWith("0"))
                .collect(Collectors.joining(" "));
    }
}
