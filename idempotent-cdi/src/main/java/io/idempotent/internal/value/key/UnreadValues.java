// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.internal.server.jpa.Weaving;
import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.InstanceFields;
import io.idempotent.internal.support.types.JsonTree;
import io.idempotent.internal.support.types.Transients;
import io.idempotent.internal.value.key.KeyTemplate.Argument;

/**
 * Finds what a key does not read of a parameter. Two calls that differ only in such a value have the same key.
 *
 * <p>An entity is named by its id, so nothing is unread once the key has that id. Its other values belong to the
 * database, and may have changed before a retry.
 */
public final class UnreadValues {
    /** The name of the parameter or property, such as {@code payment.payer}. */
    private final String name;

    private final Type declared;
    private final Class<?> type;

    /** The paths that the key reads, beginning at this value. */
    private final List<PropertyPath> paths;

    private UnreadValues(String name, Type declared, List<PropertyPath> paths) {
        this.name = name;
        this.declared = declared;
        this.type = DeclaredTypes.raw(declared);
        this.paths = paths;
    }

    /**
     * Describes the unread values for a message, as in {@code 'payment.amount'}.
     *
     * @param beanClass the class of the bean, which may bind the type variables of a superclass
     */
    public static Stream<String> of(KeyTemplate keys, int index, Parameter parameter, Class<?> beanClass) {
        List<PropertyPath> paths = keys.keyParts().stream()
                .filter(part -> part instanceof Argument argument && argument.index() == index)
                .map(part -> ((Argument) part).path())
                .toList();
        if (!paths.isEmpty() && SchedulerArguments.isSchedulerArgument(parameter)) {
            return Stream.empty();
        }
        Type declared = DeclaredTypes.resolved(parameter.getParameterizedType(), beanClass);
        return new UnreadValues(parameter.getName(), declared, paths).describe();
    }

    private Stream<String> describe() {
        if (paths.isEmpty()) {
            return Stream.of("'" + name + "'");
        }
        if (paths.contains(PropertyPath.none()) || type.isEnum() || isEntityMappedInXml()) {
            return Stream.empty();
        }
        Set<Object> read = paths.stream().map(path -> path.steps().getFirst()).collect(Collectors.toSet());
        Set<String> ids = Properties.of(type).ids();
        if (ids.stream().anyMatch(read::contains)) {
            return ids.stream().flatMap(this::describeProperty);
        }
        List<String> fields = fields();
        if (hasKnownFields() && fields.containsAll(read)) {
            return fields.stream().flatMap(this::describeProperty);
        }
        // Which fields a getter of another name reads is unknown, unless there is only one.
        return hasKnownFields() && fields.size() == 1 ? Stream.empty() : Stream.of("the rest of '" + name + "'");
    }

    private Stream<String> describeProperty(String property) {
        List<PropertyPath> below = paths.stream()
                .filter(path -> path.steps().getFirst().equals(property))
                .map(PropertyPath::withoutFirst)
                .toList();
        Type inner = below.isEmpty() || !Properties.of(type).names().contains(property)
                ? Object.class
                : Properties.of(type).type(property, declared);
        return new UnreadValues(name + "." + property, inner, below).describe();
    }

    /** The id of such an entity is not annotated, so the key may well have it. */
    private boolean isEntityMappedInXml() {
        return ContentParts.isEntity(type) && Properties.of(type).ids().isEmpty();
    }

    /** An abstract type has the fields of its subclasses, and a map or a JSON tree has whatever its sender puts in. */
    private boolean hasKnownFields() {
        return !Modifier.isAbstract(type.getModifiers())
                && !ContentFields.hasElements(type)
                && JsonTree.of(type).isEmpty();
    }

    private List<String> fields() {
        return InstanceFields.of(type)
                .filter(field -> !Weaving.isWoven(field) && !Transients.isDropped(field, type))
                .filter(field -> !SupportedTypes.isContainerObject(field.getType()))
                .map(Field::getName)
                .distinct()
                .toList();
    }
}
