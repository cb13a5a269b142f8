// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.result;

import java.io.Serializable;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Collections;
import java.util.Currency;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Lists the JDK types that a result may hold where it declares {@code Object}, as in {@code Map<String, Object>}.
 * Stored data chooses among these types, and can name no other class. Their simple names are a stored format.
 */
final class OpenTypes {
    private static final List<Class<?>> OPEN =
            List.of(Object.class, Number.class, Serializable.class, Comparable.class);

    private static final List<Class<?>> TYPES = List.of(
            String.class,
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            BigInteger.class,
            BigDecimal.class,
            UUID.class,
            URI.class,
            Currency.class,
            Instant.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetDateTime.class,
            ZonedDateTime.class,
            Year.class,
            YearMonth.class,
            Duration.class,
            Period.class,
            Date.class,
            byte[].class,
            List.class,
            Set.class,
            Map.class);

    private static final Map<Class<?>, Map<String, Type>> WITHIN =
            OPEN.stream().collect(Collectors.toUnmodifiableMap(open -> open, OpenTypes::subtypes));

    private OpenTypes() {}

    static boolean isOpen(Class<?> declared) {
        return WITHIN.containsKey(declared);
    }

    /**
     * Returns the types that a value may have if it is declared with an open type such as {@code Object}, by their
     * simple names.
     */
    static Map<String, Type> within(Class<?> declared) {
        return WITHIN.getOrDefault(declared, Map.of());
    }

    private static Map<String, Type> subtypes(Class<?> open) {
        Map<String, Type> types = new LinkedHashMap<>();
        TYPES.stream().filter(open::isAssignableFrom).forEach(type -> types.put(type.getSimpleName(), type));
        return Collections.unmodifiableMap(types);
    }
}
