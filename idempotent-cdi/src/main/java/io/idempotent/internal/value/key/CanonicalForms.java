// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.math.BigDecimal;
import java.math.BigInteger;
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
import java.util.stream.Stream;

import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.JsonTree;
import io.idempotent.internal.support.types.PerClass;
import io.idempotent.internal.support.types.UnusableValueException;
import org.jspecify.annotations.Nullable;

/**
 * Converts single values, such as strings, numbers and dates, into their {@link CanonicalValue}. A one-character tag
 * identifies the kind of value. The tags are part of stored digests: never change or reuse one.
 */
final class CanonicalForms {

    /**
     * The maximum number of digits before or after the decimal point. No real amount has more, and writing out a number
     * such as 1E+1000000000 would exhaust the memory.
     */
    private static final int MAX_DIGITS = 1000;

    private static final int MAX_BITS = (int) (MAX_DIGITS * 3.33);
    /**
     * Maps each type whose {@code toString()} can be hashed as it is to the character that identifies its kind of
     * value, for example 'N' for a number.
     */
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

    /**
     * The supported types whose values must be converted before they are hashed. For the types in {@code TAGS}, by
     * contrast, {@code toString()} is enough.
     */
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

    /**
     * The date and time types that are not supported, because their values depend on the JVM's time zone and could
     * differ between nodes. They are listed by name, because JDBC is optional.
     */
    private static final Set<String> ZONED = Set.of("java.sql.Date", "java.sql.Time");

    private static final PerClass<Boolean> IS_SINGLE_JSON = new PerClass<>(CanonicalForms::isSingleJson);

    private CanonicalForms() {}

    /**
     * Unwraps a value. It returns the content of an {@link Optional}, null for an empty one, and the Java value of a
     * JSON node. Any other value is returned unchanged.
     */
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

    /**
     * Returns whether the class is a node of a JSON library that release 1.0 did not support. That release computed the
     * fingerprint of such a node from its fields, as for an ordinary object.
     */
    static boolean isJsonNodeUnknownToFirstRelease(Class<?> type) {
        return JsonTree.of(type).filter(tree -> tree != JsonTree.JACKSON_2).isPresent();
    }

    private static boolean isSingleJson(Class<?> type) {
        return !Map.class.isAssignableFrom(type)
                && !List.class.isAssignableFrom(type)
                && DeclaredTypes.hierarchy(type).stream().anyMatch(CanonicalForms::isAnyJson);
    }

    /**
     * Returns whether the class is {@code jakarta.json.JsonValue}, which can hold any JSON value. The name is compared,
     * because JSON-P is optional.
     */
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

    /** Returns whether the value is a string, a number or a similar value of the JDK, which needs no unwrapping. */
    static boolean isCommon(Object value) {
        return TAGS.containsKey(value.getClass())
                || value.getClass() == BigDecimal.class
                || (value instanceof Double number && Double.isFinite(number));
    }

    static Optional<CanonicalValue> findForKey(Object value) {
        return find(value).or(() -> FileValues.ofKey(value)).or(() -> XmlValues.single(value));
    }

    static CanonicalValue single(Object value) {
        return findForKey(value)
                .orElseThrow(() -> new UnusableValueException.OfClass(rejectionMessage(value.getClass())));
    }

    /**
     * Returns the form of NaN or of an infinity, and empty for any other value. Only a payload may have such a number.
     * In a key it identifies nothing, and is usually the result of a failed calculation.
     */
    static Optional<CanonicalValue> nonFinite(Object value) {
        return (value instanceof Double || value instanceof Float) && !Double.isFinite(((Number) value).doubleValue())
                ? Optional.of(new CanonicalValue('N', value.toString()))
                : Optional.empty();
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
            // A language tag drops ill-formed parts: new Locale("en_US") becomes "und". If the tag loses information,
            // the locale's own text is appended.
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

    /**
     * Rejects a floating-point number that is too large to represent every integer. Neighbouring ids would be rounded
     * to the same number, and so become the same key.
     */
    static void requireIntegerPrecision(Object value) {
        if ((value instanceof Double wide && Math.abs(wide) >= 0x1p53)
                || (value instanceof Float narrow && Math.abs(narrow) >= 0x1p24f)) {
            throw new UnusableValueException(
                    "is a floating-point number too large to tell neighbouring ids apart: parse the id as"
                            + " a long, a BigDecimal or a String");
        }
    }

    /**
     * Formats a number as plain decimal text, without an exponent, trailing zeros or a negative zero. Equal numbers get
     * the same text regardless of their type. Returns empty for an unsupported subclass of {@link Number}.
     */
    private static Optional<String> number(Object number) {
        if (number instanceof BigDecimal decimal) {
            return Optional.of(text(decimal));
        }
        if (number instanceof BigInteger integer) {
            return Optional.of(text(integer));
        }
        if (nonFinite(number).isPresent()) {
            throw new UnusableValueException("is not a finite number");
        }
        if (number instanceof Double value) {
            return Optional.of(FewestDigits.text(value));
        }
        return number instanceof Float value ? Optional.of(text(FewestDigits.of(value))) : Optional.empty();
    }

    private static String text(BigInteger value) {
        if (value.bitLength() > MAX_BITS) {
            throw tooManyDigits();
        }
        return value.toString();
    }

    static String text(BigDecimal value) {
        // Check the size first, because stripping the zeros of a very long number is slow.
        if (value.unscaledValue().bitLength() > MAX_BITS) {
            throw tooManyDigits();
        }
        BigDecimal bare = value.stripTrailingZeros();
        if (Math.abs((long) bare.scale()) > MAX_DIGITS) {
            throw tooManyDigits();
        }
        return bare.toPlainString();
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

    /**
     * Returns whether a value of this declared type can be a single value, such as a string or a number, as opposed to
     * a structure.
     */
    static boolean isSingle(Class<?> type) {
        return type.isPrimitive()
                || JsonTree.of(type).equals(Optional.of(JsonTree.JACKSON_2))
                || DataFormats.isSingle(type)
                || FileValues.isSingle(type)
                || XmlValues.isSingle(type)
                || mayBeSingleJdkValue(type);
    }

    /** Returns whether the type is a subtype or a supertype of a JDK class that has a canonical form. */
    private static boolean mayBeSingleJdkValue(Class<?> type) {
        if (ZONED.contains(type.getName())) {
            return false;
        }
        return Stream.concat(TAGS.keySet().stream(), COMPUTED.stream())
                .anyMatch(single -> single.isAssignableFrom(type) || type.isAssignableFrom(single));
    }
}
