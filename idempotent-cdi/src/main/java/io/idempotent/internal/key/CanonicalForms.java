// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.key;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.idempotent.internal.types.DeclaredTypes;
import io.idempotent.internal.types.JsonTree;
import io.idempotent.internal.types.PerClass;
import io.idempotent.internal.types.UnusableValueException;
import org.jspecify.annotations.Nullable;

/** Which canonical form each single value has. The tags are part of the stored digests: never change or reuse one. */
final class CanonicalForms {

    /** More digits than any amount has, before or after the point; 1E+1000000000 would fill the memory with zeros. */
    private static final int MAX_DIGITS = 1000;

    private static final int MAX_BITS = (int) (MAX_DIGITS * 3.33);
    private static final int DOUBLE_DIGITS = 17;

    /** Types whose own text is their canonical one. */
    private static final Map<Class<?>, Character> TAGS = Map.ofEntries(
            Map.entry(String.class, 'T'),
            Map.entry(Character.class, 'T'),
            Map.entry(Long.class, 'N'),
            Map.entry(Integer.class, 'N'),
            Map.entry(Short.class, 'N'),
            Map.entry(Byte.class, 'N'),
            Map.entry(AtomicLong.class, 'N'),
            Map.entry(AtomicInteger.class, 'N'),
            Map.entry(Boolean.class, 'B'),
            Map.entry(AtomicBoolean.class, 'B'),
            Map.entry(UUID.class, 'U'),
            Map.entry(Instant.class, 'I'),
            Map.entry(LocalDate.class, 'D'),
            Map.entry(LocalTime.class, 'H'),
            Map.entry(LocalDateTime.class, 'L'),
            Map.entry(Year.class, 'Y'),
            Map.entry(YearMonth.class, 'y'),
            Map.entry(MonthDay.class, 'm'),
            Map.entry(Duration.class, 'P'),
            Map.entry(Period.class, 'p'),
            Map.entry(Currency.class, 'C'),
            Map.entry(OffsetTime.class, 'h'),
            Map.entry(URI.class, 'R'));

    /** Types whose form is computed. */
    private static final List<Class<?>> COMPUTED = List.of(
            BigInteger.class,
            BigDecimal.class,
            Double.class,
            Float.class,
            OffsetDateTime.class,
            ZonedDateTime.class,
            Date.class,
            Calendar.class,
            ZoneId.class,
            Locale.class,
            CharSequence.class,
            Enum.class,
            byte[].class,
            ByteBuffer.class,
            OptionalInt.class,
            OptionalLong.class,
            OptionalDouble.class);

    /** Days and times of day in the zone of the process, which other nodes may see as others. By name: JDBC is optional. */
    private static final Set<String> ZONED = Set.of("java.sql.Date", "java.sql.Time");

    private static final PerClass<Boolean> IS_SINGLE_JSON = new PerClass<>(CanonicalForms::isSingleJson);

    private CanonicalForms() {}

    /** An Optional stands for what it holds, and for null when it holds nothing; a value of JSON for the one that it writes. */
    static @Nullable Object bare(@Nullable Object value) {
        if (value != null && IS_SINGLE_JSON.get(value.getClass())) {
            return ofJson(value);
        }
        if (value != null && JsonTree.of(value.getClass()).isPresent()) {
            return bare(JsonTree.of(value.getClass()).orElseThrow().content(value));
        }
        if (value instanceof Optional<?> optional) {
            return bare(optional.orElse(null));
        }
        if (value instanceof OptionalInt optional) {
            return optional.isPresent() ? optional.getAsInt() : null;
        }
        if (value instanceof OptionalLong optional) {
            return optional.isPresent() ? optional.getAsLong() : null;
        }
        if (value instanceof OptionalDouble optional) {
            return optional.isPresent() ? optional.getAsDouble() : null;
        }
        return value;
    }

    /** Whether it is a JSON node that release 1.0 compared like any other class. */
    static boolean isLaterTree(Class<?> type) {
        return JsonTree.of(type).filter(tree -> tree != JsonTree.JACKSON_2).isPresent();
    }

    private static boolean isSingleJson(Class<?> type) {
        return !Map.class.isAssignableFrom(type)
                && !List.class.isAssignableFrom(type)
                && DeclaredTypes.hierarchy(type).stream().anyMatch(CanonicalForms::isAnyJson);
    }

    /** Whether it is the type of everything that JSON can hold. By name, since JSON is optional. */
    static boolean isAnyJson(Class<?> type) {
        return type.getName().equals("jakarta.json.JsonValue");
    }

    private static @Nullable Object ofJson(Object json) {
        Properties properties = Properties.of(json.getClass());
        if (properties.names().contains("string")) {
            return properties.read(json, "string");
        }
        String text = json.toString();
        return switch (text) {
            case "null" -> null;
            case "true", "false" -> Boolean.valueOf(text);
            default -> new BigDecimal(text);
        };
    }

    static CanonicalValue single(Object value) {
        return find(value).orElseThrow(() -> new UnusableValueException(rejectionMessage(value.getClass())));
    }

    static Optional<CanonicalValue> find(Object value) {
        Character tag = TAGS.get(value.getClass());
        if (tag != null) {
            return Optional.of(new CanonicalValue(tag, value.toString()));
        }
        if (value instanceof Number) {
            return number(value).map(text -> new CanonicalValue('N', text));
        }
        if (value instanceof Enum<?> constant) {
            return Optional.of(new CanonicalValue('E', constant.name()));
        }
        if (value instanceof CharSequence text) {
            return Optional.of(new CanonicalValue('T', text.toString()));
        }
        if (value instanceof ZoneId zone) {
            return Optional.of(new CanonicalValue('Z', zone.getId()));
        }
        if (value instanceof Locale locale) {
            // The tag drops what is ill-formed: that of new Locale("en_US") is "und".
            String language = locale.toLanguageTag();
            return Optional.of(new CanonicalValue(
                    'l', Locale.forLanguageTag(language).equals(locale) ? language : language + " " + locale));
        }
        if (value instanceof byte[] bytes) {
            return Optional.of(new CanonicalValue('X', bytes.clone()));
        }
        if (value instanceof ByteBuffer buffer) {
            byte[] remaining = new byte[buffer.remaining()];
            buffer.duplicate().get(remaining);
            return Optional.of(new CanonicalValue('X', remaining));
        }
        return instant(value)
                .map(instant -> new CanonicalValue('I', instant.toString()))
                .or(() -> DataFormats.single(value));
    }

    /** From this magnitude on, neighbouring integers are rounded to one floating-point number, so different ids would be one key. */
    static void requireIntegerPrecision(Object value) {
        if ((value instanceof Double wide && Math.abs(wide) >= 0x1p53)
                || (value instanceof Float narrow && Math.abs(narrow) >= 0x1p24f)) {
            throw new UnusableValueException(
                    "is a floating-point number too large to tell neighbouring ids apart: parse the id as"
                            + " a long, a BigDecimal or a String");
        }
    }

    /**
     * A number as one plain decimal text: no exponent, no trailing zeros, no negative zero. The same number has the same text
     * whatever type held it. Empty for what is no number of the Java platform.
     */
    private static Optional<String> number(Object number) {
        if (number instanceof BigDecimal decimal) {
            return Optional.of(text(decimal));
        }
        if (number instanceof BigInteger integer) {
            return Optional.of(text(integer));
        }
        if (number instanceof Double value) {
            return Optional.of(text(shortest(value, candidate -> Double.parseDouble(candidate) == value)));
        }
        if (number instanceof Float value) {
            return Optional.of(text(shortest(value, candidate -> Float.parseFloat(candidate) == value)));
        }
        return Optional.empty();
    }

    private static String text(BigInteger value) {
        if (value.bitLength() > MAX_BITS) {
            throw tooManyDigits();
        }
        return value.toString();
    }

    private static String text(BigDecimal value) {
        // Before the zeros are stripped: stripping a long number is slow.
        if (value.unscaledValue().bitLength() > MAX_BITS) {
            throw tooManyDigits();
        }
        BigDecimal bare = value.stripTrailingZeros();
        if (Math.abs((long) bare.scale()) > MAX_DIGITS) {
            throw tooManyDigits();
        }
        return bare.toPlainString();
    }

    /**
     * The decimal of the fewest digits that reads back as the same number. Not the platform's own text: that changed
     * with JDK 19, and one double must be one key on all nodes while the JDK is being replaced.
     */
    private static BigDecimal shortest(double value, Predicate<String> readsBack) {
        if (Double.isNaN(value) || Double.isInfinite(value)) {
            throw new UnusableValueException("is not a finite number");
        }
        BigDecimal exact = new BigDecimal(value);
        for (int digits = 1; digits < DOUBLE_DIGITS; digits++) {
            BigDecimal rounded = exact.round(new MathContext(digits));
            if (readsBack.test(rounded.toString())) {
                return rounded;
            }
        }
        return exact.round(new MathContext(DOUBLE_DIGITS));
    }

    private static UnusableValueException tooManyDigits() {
        return new UnusableValueException("is a number of more than " + MAX_DIGITS + " digits");
    }

    private static Optional<Instant> instant(Object value) {
        if (value instanceof OffsetDateTime time) {
            return Optional.of(time.toInstant());
        }
        if (value instanceof ZonedDateTime time) {
            return Optional.of(time.toInstant());
        }
        if (value instanceof Calendar calendar) {
            return Optional.of(calendar.toInstant());
        }
        try {
            return value instanceof Date date ? Optional.of(date.toInstant()) : Optional.empty();
        } catch (UnsupportedOperationException dateOrTimeOfSql) {
            return Optional.empty();
        }
    }

    static String rejectionMessage(Class<?> type) {
        return "is a " + type.getTypeName() + ", which has no canonical form: name the properties that identify it";
    }

    /** Whether a value of the type can be a single one. */
    static boolean isSingle(Class<?> type) {
        return type.isPrimitive()
                || JsonTree.of(type).equals(Optional.of(JsonTree.JACKSON_2))
                || DataFormats.isSingle(type)
                || (!ZONED.contains(type.getName())
                        && Stream.concat(TAGS.keySet().stream(), COMPUTED.stream())
                                .anyMatch(single -> single.isAssignableFrom(type) || type.isAssignableFrom(single)));
    }
}
