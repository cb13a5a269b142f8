// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import jakarta.json.bind.annotation.JsonbCreator;
import jakarta.json.bind.annotation.JsonbProperty;

import io.idempotent.internal.support.types.InstanceFields;
import io.idempotent.internal.support.types.PerClass;

/**
 * Finds the fields that a class sets itself, for example from the clock. Such a field can mislead
 * {@link RoundTripCheck}, which deserializes a copy of a result right after the result was created. The copy may set
 * the same value again by coincidence, although a later replay would get a different one.
 */
final class InitializedFields {
    private static final PerClass<List<Field>> OF = new PerClass<>(InitializedFields::find);

    private InitializedFields() {}

    /**
     * Returns whether the object has a value in a final or date field that JSON-B may not restore. Empty collections
     * are ignored, since the constructor of a deserialized copy creates the same empty collections.
     */
    static boolean areIn(Object owner) {
        return OF.get(owner.getClass()).stream()
                .map(field -> InstanceFields.read(field, owner))
                .anyMatch(value -> value != null && !Comparison.isEmpty(value));
    }

    /**
     * Finds a field that the constructor of this new object has set to a date or time, and that neither JSON-B nor
     * {@link TypedJson} restores. In a replayed result, the constructor would set that field to a different time.
     */
    static Optional<Field> lostTime(Object created) {
        Class<?> type = created.getClass();
        return Arrays.stream(ResultFields.state(created))
                .filter(field -> isTime(field) && InstanceFields.read(field, created) != null)
                .filter(field -> isLostInReplay(field, type))
                .findFirst();
    }

    private static boolean isLostInReplay(Field field, Class<?> type) {
        if (!StoredFields.isShown(field, type)) {
            return !StoredFields.mayBeStored(field, type);
        }
        return isFinal(field) && !ResultClasses.isStoredByFields(type) && !isSetByJsonb(field, type);
    }

    /**
     * Finds the final fields and the date or time fields that JSON-B may not restore. JSON-B does not write to a final
     * field. It does restore a time, but the setter of another property may then overwrite that time, for example to
     * update a "last modified" field.
     */
    private static List<Field> find(Class<?> type) {
        return type.isRecord()
                ? List.of()
                : Arrays.stream(ResultFields.stateOf(type))
                        .filter(field -> (isFinal(field) || isTime(field)) && !isSetByJsonb(field, type))
                        .toList();
    }

    private static boolean isSetByJsonb(Field field, Class<?> type) {
        return (Modifier.isPublic(field.getModifiers()) && !isFinal(field))
                || Stream.<Executable[]>of(type.getConstructors(), type.getMethods())
                        .flatMap(Arrays::stream)
                        .anyMatch(each -> sets(each, field.getName()));
    }

    private static boolean sets(Executable member, String field) {
        if (!member.isAnnotationPresent(JsonbCreator.class)) {
            return member.getName().equalsIgnoreCase("set" + field);
        }
        return Arrays.stream(member.getParameters())
                .anyMatch(parameter -> parameter.getName().equals(field)
                        || (parameter.isAnnotationPresent(JsonbProperty.class)
                                && parameter
                                        .getAnnotation(JsonbProperty.class)
                                        .value()
                                        .equals(field)));
    }

    private static boolean isFinal(Field field) {
        return Modifier.isFinal(field.getModifiers());
    }

    static boolean isTime(Field field) {
        return Stream.of(Temporal.class, Date.class, Calendar.class)
                .anyMatch(time -> time.isAssignableFrom(field.getType()));
    }
}
