// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.JdkClasses;
import io.idempotent.internal.value.key.KeyTemplate.Argument;
import io.idempotent.internal.value.key.KeyTemplate.Part;

/**
 * Describes as text the <em>shape</em> of a method's key and payload, which is the structure of the types that its
 * digest and fingerprint depend on. Types whose values are hashed alike, such as {@code int} and {@code Long}, have the
 * same shape. Applications commit this text to version control, and the test kit compares it to detect changes. So the
 * text's format must not change.
 */
public final class Shapes {
    private static final Map<String, List<Class<?>>> FAMILIES = Map.of(
            "text", List.of(CharSequence.class, Character.class, char.class),
            "number",
                    List.of(
                            Number.class,
                            byte.class,
                            short.class,
                            int.class,
                            long.class,
                            float.class,
                            double.class,
                            OptionalInt.class,
                            OptionalLong.class,
                            OptionalDouble.class),
            "boolean", List.of(Boolean.class, boolean.class),
            "bytes", List.of(byte[].class, ByteBuffer.class),
            "instant",
                    List.of(
                            Instant.class,
                            OffsetDateTime.class,
                            ZonedDateTime.class,
                            Date.class,
                            Calendar.class,
                            FileTime.class));

    /** The classes that are being described, with the outermost first. They are used to detect recursive types. */
    private final List<Class<?>> enclosing = new ArrayList<>();

    private Shapes() {}

    /** Returns a description of each key part's expression and type structure, in the order of the parts. */
    public static List<String> ofKey(KeyTemplate template) {
        return template.keyParts().stream().map(Shapes::of).toList();
    }

    /**
     * Returns a description of each key part's type structure. It leaves out the details that do not affect digests:
     * the text of expressions, and the list of an enum's constants.
     */
    public static List<String> ofDigest(KeyTemplate template) {
        return template.keyParts().stream().map(Shapes::inDigest).toList();
    }

    /** Returns the same as {@link #ofDigest}, with a record replaced by its components, as it is in the digest. */
    public static List<String> ofValues(KeyTemplate template) {
        return template.keyParts().stream()
                .flatMap(part -> spread(part, List.of()))
                .map(Shapes::inDigest)
                .toList();
    }

    private static Stream<Part> spread(Part part, List<Class<?>> enclosing) {
        if (!(part instanceof Argument argument) || argument.options().isContent()) {
            return Stream.of(part);
        }
        Type type = ValueObjects.unwrapType(argument.type());
        Class<?> raw = DeclaredTypes.raw(type);
        if (!ValueObjects.isComposite(raw, raw) || enclosing.contains(raw)) {
            return Stream.of(part);
        }
        List<Class<?>> inside =
                Stream.concat(enclosing.stream(), Stream.<Class<?>>of(raw)).toList();
        return PayloadClasses.types(type).entrySet().stream()
                .flatMap(each -> spread(argument.component(each.getKey(), each.getValue()), inside));
    }

    private static String inDigest(Part part) {
        if (!(part instanceof Argument argument)) {
            return of(part);
        }
        if (argument.options().isContent()) {
            return ofContent(argument);
        }
        return argument.options().isText()
                ? "text"
                : ofType(ValueObjects.unwrapType(argument.type())).replaceAll("enum\\([^)]*\\)", "enum");
    }

    /** Describes a part that is declared with {@code content(...)} by its classes, whose names are hashed. */
    private static String ofContent(Argument part) {
        return SupportedTypes.classesIn(part.type()).stream()
                .filter(type -> !JdkClasses.contains(type))
                .map(Class::getTypeName)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", ", "content(", ")"));
    }

    /** Returns a description of each payload part's expression and type structure, in the order of the parts. */
    public static List<String> ofPayload(KeyTemplate template) {
        return template.payloadParts().stream().map(Shapes::of).toList();
    }

    static String ofType(Type type) {
        return new Shapes().of(type);
    }

    /**
     * Describes one part of a key or payload by its expression and its type structure. The expression is included so
     * that the description changes if two parts of the same type swap places.
     */
    private static String of(Part part) {
        if (!(part instanceof Argument argument)) {
            return "'" + ((KeyTemplate.Constant) part).value().text() + "'";
        }
        if (argument.options().isContent()) {
            return argument.label() + " " + ofType(argument.type()) + " as " + ofContent(argument);
        }
        String shape = new Shapes().of(argument.isKey() ? ValueObjects.unwrapType(argument.type()) : argument.type());
        return argument.label() + " "
                + (argument.options().isText() && !shape.equals("text") ? shape + " as text" : shape);
    }

    private String of(Type type) {
        Class<?> raw = DeclaredTypes.raw(type);
        Optional<String> family = FAMILIES.entrySet().stream()
                .filter(each -> each.getValue().stream().anyMatch(member -> member.isAssignableFrom(raw)))
                .map(Map.Entry::getKey)
                .findFirst();
        if (family.isPresent()) {
            return family.get();
        }
        if (enclosing.contains(raw) && !raw.getName().startsWith("java.")) {
            return "(recursive)";
        }
        enclosing.add(raw);
        String shape = describeStructure(type, raw);
        enclosing.remove(enclosing.size() - 1);
        return shape;
    }

    private String describeComponents(Type type) {
        return PayloadClasses.types(type).entrySet().stream()
                .map(each -> each.getKey() + ": " + of(each.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private String describeStructure(Type type, Class<?> raw) {
        if (raw.isEnum()) {
            return Arrays.stream(raw.getFields())
                    .filter(Field::isEnumConstant)
                    .map(Field::getName)
                    .sorted()
                    .collect(Collectors.joining("|", "enum(", ")"));
        }
        if (raw.isRecord()) {
            return describeComponents(type);
        }
        if (raw.isArray() || List.class.isAssignableFrom(raw)) {
            return "[" + of(DeclaredTypes.element(type)) + "]";
        }
        if (Map.class.isAssignableFrom(raw)) {
            Type key = DeclaredTypes.key(type);
            return "map(" + (DeclaredTypes.raw(key).isAssignableFrom(String.class) ? "" : of(key) + ": ")
                    + of(DeclaredTypes.element(type)) + ")";
        }
        if (Set.class.isAssignableFrom(raw)) {
            return "set(" + of(DeclaredTypes.resolved(Set.class.getTypeParameters()[0], type)) + ")";
        }
        if (!raw.isSealed()
                && !CanonicalForms.isSingle(raw)
                && !DataFormats.hasSchema(raw)
                && PayloadClasses.fields(raw).isPresent()) {
            return PayloadClasses.name(raw) + describeComponents(type);
        }
        return raw.isSealed()
                ? Arrays.stream(raw.getPermittedSubclasses())
                        .map(this::of)
                        .sorted()
                        .collect(Collectors.joining(" | ", "(", ")"))
                : raw.getSimpleName();
    }
}
