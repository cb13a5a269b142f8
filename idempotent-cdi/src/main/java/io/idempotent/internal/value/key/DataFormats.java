// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.PerClass;
import org.jspecify.annotations.Nullable;

/**
 * Reads the generic containers of serialization libraries: Avro's {@code GenericRecord}, protobuf messages and
 * JavaMoney's amounts. It uses reflection, since these libraries are optional.
 */
final class DataFormats {
    private static final String MONEY = "javax.money.MonetaryAmount";
    private static final String AVRO_RECORD = "org.apache.avro.generic.IndexedRecord";
    private static final String AVRO_ENUM = "org.apache.avro.generic.GenericEnumSymbol";
    private static final String AVRO_FIXED = "org.apache.avro.generic.GenericFixed";
    private static final String MESSAGE = "com.google.protobuf.MessageOrBuilder";
    private static final String ANY_MESSAGE = "com.google.protobuf.MessageLiteOrBuilder";
    private static final String PROTOBUF_ENUM = "com.google.protobuf.Descriptors$EnumValueDescriptor";
    private static final String PROTOBUF_BYTES = "com.google.protobuf.ByteString";

    private static final Set<String> KNOWN =
            Set.of(MONEY, AVRO_RECORD, AVRO_ENUM, AVRO_FIXED, MESSAGE, PROTOBUF_ENUM, PROTOBUF_BYTES);

    private static final PerClass<Kind> KIND = new PerClass<>(DataFormats::kind);

    private static final PerClass<Map<String, Method>> PRESENCE = new PerClass<>(DataFormats::findPresenceChecks);

    private DataFormats() {}

    /**
     * Describes which supported Avro, protobuf or JavaMoney type a class implements.
     *
     * @param name the name of that library type, or an empty string if the class implements none
     * @param methods the methods of that library type, by name and number of parameters
     */
    private record Kind(String name, Map<String, Method> methods) {}

    private static Kind kind(Class<?> type) {
        Set<Class<?>> types = DeclaredTypes.hierarchy(type);
        return types.stream()
                .filter(each -> KNOWN.contains(each.getName()))
                .findFirst()
                .map(known -> new Kind(known.getName(), methods(known)))
                .orElse(new Kind("", Map.of()));
    }

    /**
     * Indexes the public methods of a library type by name and number of parameters. That is unambiguous for the
     * methods that this class calls.
     */
    private static Map<String, Method> methods(Class<?> known) {
        return Arrays.stream(known.getMethods())
                .collect(Collectors.toUnmodifiableMap(
                        method -> method.getName() + method.getParameterCount(),
                        method -> method,
                        (one, other) -> one));
    }

    /**
     * Returns whether the class is one of JavaMoney's own {@code MonetaryAmount} implementations. An application's
     * implementation may have more state, so it is treated as an ordinary class.
     */
    static boolean isMoney(Class<?> type) {
        return KIND.get(type).name().equals(MONEY) && type.getName().startsWith("org.javamoney.");
    }

    static Map<String, Object> ofMoney(Object amount) {
        return Map.of(
                "currency",
                ask(call(amount, "getCurrency"), "getCurrencyCode"),
                "number",
                new BigDecimal(call(amount, "getNumber").toString()));
    }

    /**
     * Returns whether the class is an Avro record or a protobuf message, whose fields can be read through a schema as
     * well as through getters.
     */
    static boolean hasSchema(Class<?> type) {
        String kind = KIND.get(type).name();
        return kind.equals(AVRO_RECORD) || kind.equals(MESSAGE);
    }

    /**
     * Returns whether an Avro record or protobuf message of this class may have the named field. For a generated class,
     * the field is looked up in the class's schema. For a generic container the result is always true, because its
     * schema is known only at run time.
     */
    static boolean mayHaveField(Class<?> type, String name) {
        if (!hasSchema(type)) {
            return false;
        }
        boolean isAvro = KIND.get(type).name().equals(AVRO_RECORD);
        try {
            Object schema =
                    type.getMethod(isAvro ? "getClassSchema" : "getDescriptor").invoke(null);
            return findSchemaField(schema, name, isAvro).isPresent();
        } catch (ReflectiveOperationException notGenerated) {
            return true;
        }
    }

    /**
     * Returns the value of a field of an Avro record or a protobuf message. Returns null if the field is not set, or
     * the sender's schema lacks it.
     */
    static @Nullable Object field(Object owner, String name) {
        if (KIND.get(owner.getClass()).name().equals(AVRO_RECORD)) {
            return findSchemaField(call(owner, "getSchema"), name, true)
                    .map(field -> callNullable(owner, "get", ask(field, "pos")))
                    .orElse(null);
        }
        return findSchemaField(call(owner, "getDescriptorForType"), name, false)
                .filter(field -> !(Boolean) ask(field, "hasPresence") || (Boolean) call(owner, "hasField", field))
                .map(field -> protobufValue(field, call(owner, "getField", field)))
                .orElse(null);
    }

    /** Returns field values by name: all fields of an Avro record, or the fields of a protobuf message that are set. */
    static Map<String, @Nullable Object> fields(Object owner) {
        Map<String, @Nullable Object> values = new HashMap<>();
        if (isProtobuf(owner.getClass())) {
            ((Map<?, ?>) call(owner, "getAllFields"))
                    .forEach((field, value) -> values.put((String) ask(field, "getName"), protobufValue(field, value)));
        } else {
            for (Object field : (List<?>) ask(call(owner, "getSchema"), "getFields")) {
                values.put((String) ask(field, "name"), callNullable(owner, "get", ask(field, "pos")));
            }
        }
        return values;
    }

    /** Returns the encoded fields of a protobuf message that its schema lacks, or null if there are none. */
    static byte @Nullable [] unknownFields(Object owner) {
        byte[] bytes = isProtobuf(owner.getClass())
                ? (byte[]) ask(call(owner, "getUnknownFields"), "toByteArray")
                : new byte[0];
        return bytes.length == 0 ? null : bytes;
    }

    static boolean isAvroSchema(Class<?> type) {
        return type.getName().equals("org.apache.avro.Schema");
    }

    static boolean isAvroString(Class<?> type) {
        return type.getName().equals("org.apache.avro.util.Utf8");
    }

    static Object schemaName(Object owner) {
        return ask(call(owner, isProtobuf(owner.getClass()) ? "getDescriptorForType" : "getSchema"), "getFullName");
    }

    private static boolean isProtobuf(Class<?> type) {
        return KIND.get(type).name().equals(MESSAGE);
    }

    /**
     * Returns whether the property is an unset field of a generated protobuf message, whose getter then returns a
     * default value.
     */
    static boolean isUnset(Object owner, String property) {
        Method has = PRESENCE.get(owner.getClass()).get(property);
        try {
            return has != null && !(Boolean) has.invoke(owner);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("A field cannot be read", failure);
        }
    }

    /**
     * Maps each property of a protobuf class to the {@code hasX()} method that reports whether the property is set.
     * Protobuf generates additional getters for a field x, such as {@code getXValue()} and {@code getXBytes()}, and
     * their properties map to {@code hasX()} too. The map is empty for other classes.
     */
    private static Map<String, Method> findPresenceChecks(Class<?> type) {
        if (DeclaredTypes.hierarchy(type).stream()
                .noneMatch(each -> each.getName().equals(ANY_MESSAGE))) {
            return Map.of();
        }
        Map<String, Method> checks = new HashMap<>();
        for (Method method : type.getMethods()) {
            if (method.getName().matches("has\\p{Lu}.*")
                    && method.getParameterCount() == 0
                    && method.trySetAccessible()) {
                checks.put(Properties.decapitalised(method.getName().substring(3)), method);
            }
        }
        // getXValue() may be an additional getter of the field x, or the getter of a real field xValue. Only a real
        // field has a FIELD_NUMBER constant.
        Set<String> constants = Arrays.stream(type.getFields())
                .map(field -> field.getName().replace("_", ""))
                .collect(Collectors.toSet());
        Map.copyOf(checks)
                .forEach((name, has) -> Stream.of(name + "Value", name + "Bytes", name + "OrBuilder")
                        .filter(getter -> !constants.contains(getter.toUpperCase(Locale.ROOT) + "FIELDNUMBER"))
                        .forEach(getter -> checks.putIfAbsent(getter, has)));
        return Collections.unmodifiableMap(checks);
    }

    /**
     * Finds a field in an Avro or protobuf schema by name. A protobuf field also matches by its JSON name, which is the
     * property name of its getter.
     */
    private static Optional<?> findSchemaField(Object schema, String name, boolean isAvro) {
        return ((List<?>) ask(schema, "getFields"))
                .stream()
                        .filter(field -> isAvro
                                ? name.equals(ask(field, "name"))
                                : name.equals(ask(field, "getName")) || name.equals(ask(field, "getJsonName")))
                        .findFirst();
    }

    /**
     * Converts the value of a protobuf map field, which is a list of key-value messages, into a {@link Map}. Other
     * values are returned unchanged.
     */
    private static Object protobufValue(Object field, Object value) {
        if (!(Boolean) ask(field, "isMapField")) {
            return value;
        }
        Map<@Nullable Object, @Nullable Object> map = new HashMap<>();
        ((List<?>) value).forEach(entry -> map.put(field(entry, "key"), field(entry, "value")));
        return map;
    }

    /** Returns whether the class is an Avro or protobuf type for a single value: an enum constant or bytes. */
    static boolean isSingle(Class<?> type) {
        String kind = KIND.get(type).name();
        return !kind.isEmpty() && !kind.equals(MONEY) && !hasSchema(type);
    }

    /**
     * Returns the canonical form of an Avro or protobuf enum constant or byte string. It equals the form of the
     * corresponding Java enum or {@code byte[]}. Returns empty for any other value.
     */
    static Optional<CanonicalValue> single(Object value) {
        return switch (KIND.get(value.getClass()).name()) {
            case AVRO_ENUM -> Optional.of(new CanonicalValue('E', value.toString()));
            case PROTOBUF_ENUM -> Optional.of(new CanonicalValue('E', (String) call(value, "getName")));
            case AVRO_FIXED -> Optional.of(new CanonicalValue('X', ((byte[]) call(value, "bytes")).clone()));
            case PROTOBUF_BYTES -> Optional.of(new CanonicalValue('X', (byte[]) call(value, "toByteArray")));
            default -> Optional.empty();
        };
    }

    private static Object call(Object target, String name, Object... arguments) {
        return Objects.requireNonNull(callNullable(target, name, arguments));
    }

    private static @Nullable Object callNullable(Object target, String name, Object... arguments) {
        Method method = KIND.get(target.getClass()).methods().get(name + arguments.length);
        try {
            return Objects.requireNonNull(method, name).invoke(target, arguments);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("A field cannot be read", failure);
        }
    }

    /** Calls a getter of a schema, of one of its fields, or of a currency. */
    private static Object ask(Object schema, String getter) {
        try {
            Method method = schema.getClass().getMethod(getter);
            method.setAccessible(true);
            return method.invoke(schema);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("A schema cannot be read", failure);
        }
    }
}
