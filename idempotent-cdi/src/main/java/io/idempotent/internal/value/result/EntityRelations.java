// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Member;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import io.idempotent.internal.support.types.DeclaredTypes;

/**
 * Finds the lazy or two-way JPA relations in a result type, because results with such relations often cannot be stored.
 * It reads annotations by name, since JPA is optional.
 */
public final class EntityRelations {
    private static final Pattern RELATION =
            Pattern.compile("jakarta\\.persistence\\.(?:(?:One|Many)To(?:One|Many)|ElementCollection)");

    private EntityRelations() {}

    /** Returns a warning if the result type contains a lazy or two-way JPA relation at any depth. */
    public static Optional<String> warning(Type result) {
        return ContainedClasses.find(result, field -> true, EntityRelations::findRelation)
                .map(relation -> "the result has the lazy or two-way JPA relation " + relation
                        + ", and a call that returns a proxy or a cycle there rolls back; "
                        + RoundTripCheck.REMEDY
                        + ". Storing the result loads a lazy relation, so call flush() first if the method has"
                        + " changed its rows. If the relation is always loaded and has no cycle, suppress this"
                        + " warning");
    }

    private static Optional<String> findRelation(Class<?> type) {
        return findRelation(DeclaredTypes.fields(type)).or(() -> findRelation(DeclaredTypes.methods(type)));
    }

    private static <T extends Member & AnnotatedElement> Optional<String> findRelation(List<T> members) {
        for (T member : members) {
            if (Arrays.stream(member.getAnnotations()).anyMatch(EntityRelations::isLazyOrTwoWay)) {
                return Optional.of(member.getDeclaringClass().getName() + "." + member.getName());
            }
        }
        return Optional.empty();
    }

    private static boolean isLazyOrTwoWay(Annotation annotation) {
        return RELATION.matcher(annotation.annotationType().getName()).matches()
                && (readAttribute(annotation, "fetch").equals("LAZY")
                        || !readAttribute(annotation, "mappedBy").isEmpty());
    }

    private static String readAttribute(Annotation annotation, String name) {
        try {
            return annotation
                    .annotationType()
                    .getMethod(name)
                    .invoke(annotation)
                    .toString();
        } catch (ReflectiveOperationException absent) {
            return "";
        }
    }
}
