// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeDeserializer;

import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.JdkClasses;

/**
 * A field of a result, as an operator writes it in JSON.
 *
 * @param name the field's name in JSON
 * @param type the field's declared type; {@code Object} if an annotation gives the field a format of its own
 */
record JsonMember(String name, Type type) {

    /** Returns whether the values of a type are JSON objects with one member for each field. */
    static boolean areUsedFor(Type type) {
        Class<?> raw = Shape.raw(type);
        return Shape.ofExactly(type) instanceof Shape.Fields
                || (ResultClasses.isMappedByJsonb(raw)
                        && !JdkClasses.contains(raw)
                        && !raw.isEnum()
                        && !Modifier.isAbstract(raw.getModifiers())
                        && !raw.isAnnotationPresent(JsonbTypeAdapter.class)
                        && !raw.isAnnotationPresent(JsonbTypeDeserializer.class));
    }

    /** Returns the members of a class or record, in the order of its fields. */
    static List<JsonMember> of(Type owner) {
        Class<?> raw = Shape.raw(owner);
        return Arrays.stream(ResultFields.stateOf(raw))
                .filter(field -> StoredFields.isShown(field, raw))
                .map(field -> of(field, owner))
                .toList();
    }

    private static JsonMember of(Field field, Type owner) {
        List<AnnotatedElement> annotated = Stream.<AnnotatedElement>concat(
                        Stream.of(field), Accessors.namedAfter(field, Shape.raw(owner)).stream())
                .toList();
        String name = annotated.stream()
                .map(element -> element.getAnnotation(JsonbProperty.class))
                .filter(Objects::nonNull)
                .map(JsonbProperty::value)
                .filter(given -> !given.isEmpty())
                .findFirst()
                .orElse(field.getName());
        boolean hasOwnFormat = annotated.stream()
                .flatMap(element -> Arrays.stream(element.getAnnotations()))
                .anyMatch(annotation -> ResultClasses.isMapping(annotation.annotationType()));
        return new JsonMember(
                name, hasOwnFormat ? Object.class : DeclaredTypes.resolved(field.getGenericType(), owner));
    }
}
