// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.job.timer;

import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Computes the shortest time between two firings of a cron or EJB calendar expression. The fire times themselves are
 * left to the scheduler.
 *
 * <p>Products: Jakarta Enterprise Beans 4.0, Quarkus 3.33. Test: {@code CalendarFieldsTest}.
 */
final class CalendarFields {
    private static final Pattern RANGE = Pattern.compile("(?:\\*|(\\d\\d?)(?:-(\\d\\d?))?)(?:/(0?[1-9]\\d?))?");
    private static final Pattern ONE_DAY = Pattern.compile("-?[\\w #]+");
    private static final int DAY = 24 * 60 * 60;

    private CalendarFields() {}

    /**
     * Returns the shortest interval of a cron expression, or empty if its syntax is not understood. The expression has
     * five fields, or six or more if it begins with the seconds.
     */
    static Optional<Duration> ofCron(String cron) {
        List<String> fields = List.of(cron.strip().split("\\s+"));
        if (fields.size() == 5) {
            return ofCron("0 " + cron);
        }
        return fields.size() < 6
                ? Optional.empty()
                : interval(fields.get(0), fields.get(1), fields.get(2), fields.get(3), fields.get(5));
    }

    /**
     * Returns the shortest time between two firings of a schedule with these fields, or empty if their syntax is not
     * understood. A monthly schedule gets an interval of 31 days, although some months are shorter. A monthly job's
     * {@code period} is then never longer than the interval, whether it is declared as 28, 30 or 31 days.
     */
    static Optional<Duration> interval(String second, String minute, String hour, String dayOfMonth, String dayOfWeek) {
        BitSet seconds = parseValues(second, 60);
        BitSet minutes = parseValues(minute, 60);
        int[] times = parseValues(hour, 24).stream()
                .flatMap(h -> minutes.stream().map(m -> h * 60 + m))
                .flatMap(m -> seconds.stream().map(s -> m * 60 + s))
                .toArray();
        if (times.length == 0) {
            return Optional.empty();
        }
        int least = days(dayOfMonth.strip(), dayOfWeek.strip()) * DAY + times[0] - times[times.length - 1];
        for (int i = 1; i < times.length; i++) {
            least = Math.min(least, times[i] - times[i - 1]);
        }
        return Optional.of(Duration.ofSeconds(least));
    }

    private static int days(String dayOfMonth, String dayOfWeek) {
        if (isAny(dayOfWeek) && ONE_DAY.matcher(dayOfMonth).matches()) {
            return 31;
        }
        return isAny(dayOfMonth) && ONE_DAY.matcher(dayOfWeek).matches() ? 7 : 1;
    }

    private static boolean isAny(String field) {
        return field.equals("*") || field.equals("?");
    }

    /**
     * Returns the values that one field of the expression selects, or an empty set if its syntax is unknown. A range
     * may wrap around, as in {@code 22-2}.
     */
    private static BitSet parseValues(String field, int count) {
        BitSet values = new BitSet();
        for (String part : field.replace(" ", "").split(",", -1)) {
            Matcher range = RANGE.matcher(part);
            if (!range.matches()) {
                return new BitSet();
            }
            int first = number(range, 1, 0);
            int last = number(range, 2, range.group(1) == null || range.group(3) != null ? count - 1 : first);
            for (int i = 0; i <= Math.floorMod(last - first, count); i += number(range, 3, 1)) {
                values.set((first + i) % count);
            }
        }
        return values;
    }

    private static int number(Matcher range, int group, int otherwise) {
        return range.group(group) == null ? otherwise : Integer.parseInt(range.group(group));
    }
}
