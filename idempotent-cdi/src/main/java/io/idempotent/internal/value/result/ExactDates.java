// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TimeZone;

import jakarta.json.JsonArray;

import io.idempotent.internal.support.types.UnusableValueException;

/**
 * Writes and reads, for {@link TypedJson}, the dates that JSON-B would alter. These are calendars, and JDBC dates such
 * as {@code Timestamp} whose declared type is {@code Date} or {@code Object}. The JSON below is stored in records. An
 * older release that cannot read it rejects duplicates with {@code ANSWER_GONE}.
 *
 * <pre>
 *   {"Timestamp": [seconds, nanos]}   {"Date": [millis]}   {"Time": [millis]}
 *   {"GregorianCalendar": [millis, Gregorian change, first day of week, minimal days in first week, lenient, "zone"]}
 * </pre>
 */
@SuppressWarnings("JavaUtilDate") // The application's results can contain java.util.Date.
final class ExactDates {
    /** The package prefix of JDBC's date classes. They are loaded by name, since the JDBC module is optional. */
    private static final String JDBC = "java.sql.";

    private ExactDates() {}

    static boolean covers(Type declared) {
        return declared == Date.class || declared == Calendar.class || declared == GregorianCalendar.class;
    }

    /** Returns the JSON of a date, or empty if JSON-B preserves that date itself. */
    static Optional<String> write(Object value) {
        List<Object> parts = switch (value.getClass().getName()) {
            case JDBC + "Timestamp" -> {
                Instant instant = ((Date) value).toInstant();
                yield List.of(instant.getEpochSecond(), instant.getNano());
            }
            case JDBC + "Date", JDBC + "Time" -> List.of(((Date) value).getTime());
            case "java.util.GregorianCalendar" -> parts((GregorianCalendar) value);
            default -> List.of();
        };
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of("{\"" + value.getClass().getSimpleName() + "\":" + parts + "}");
    }

    private static List<Object> parts(GregorianCalendar calendar) {
        return List.of(
                calendar.getTimeInMillis(),
                calendar.getGregorianChange().getTime(),
                calendar.getFirstDayOfWeek(),
                calendar.getMinimalDaysInFirstWeek(),
                calendar.isLenient(),
                '"' + calendar.getTimeZone().getID() + '"');
    }

    static Object read(String name, JsonArray parts, Class<?> declared) {
        long time = parts.getJsonNumber(0).longValueExact();
        try {
            return declared.cast(
                    switch (name) {
                        case "Timestamp" ->
                            Class.forName(JDBC + "Timestamp")
                                    .getMethod("from", Instant.class)
                                    .invoke(null, Instant.ofEpochSecond(time, parts.getInt(1)));
                        case "Date", "Time" ->
                            Class.forName(JDBC + name)
                                    .getConstructor(long.class)
                                    .newInstance(time);
                        case "GregorianCalendar" -> readCalendar(time, parts);
                        default -> throw new UnusableValueException("it holds an unknown kind of date");
                    });
        } catch (ReflectiveOperationException missing) {
            throw new IllegalStateException("A JDBC date cannot be created", missing);
        }
    }

    private static Calendar readCalendar(long time, JsonArray parts) {
        GregorianCalendar calendar = new GregorianCalendar(TimeZone.getTimeZone(parts.getString(5)), Locale.ROOT);
        calendar.setGregorianChange(new Date(parts.getJsonNumber(1).longValueExact()));
        calendar.setFirstDayOfWeek(parts.getInt(2));
        calendar.setMinimalDaysInFirstWeek(parts.getInt(3));
        calendar.setLenient(parts.getBoolean(4));
        calendar.setTimeInMillis(time);
        return calendar;
    }
}
