// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.List;

import io.idempotent.internal.server.Product;
import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.InstanceFields;

/**
 * Recognizes the fields, methods and proxies that persistence providers and other bytecode tools add to an
 * application's classes. These additions are not part of an object's identity or state.
 *
 * <p>Products: EclipseLink 4.0 and Hibernate ORM 6.6; by their naming conventions also Ebean, AspectJ and Groovy.
 * Tests: {@code AccidentalKeysTest}, {@code KeyTemplateTest}, {@code EntitiesTest}.
 */
public final class Weaving {
    private static final List<String> PREFIXES = List.of("_persistence_", "$$", "_ebean_", "ajc$");
    private static final List<String> TYPES = List.of("org.hibernate.proxy.", "groovy.lang.MetaClass");
    private static final String LAZY_PROXY = "org.hibernate.proxy.HibernateProxy";

    private Weaving() {}

    public static void checkNames(ClassLoader application) {
        new Product(
                        "Hibernate",
                        "lazy proxies are not recognized, and those of different entities can look equal in a key or payload")
                .expect(application, HibernateFactories.MARKER, List.of(LAZY_PROXY));
    }

    /** Returns whether the field holds state of each object, and stands in the application's own source. */
    public static boolean isOwnField(Field field) {
        return InstanceFields.includes(field) && !isWoven(field);
    }

    /** Returns whether the field or method was added by a compiler or a bytecode tool. */
    public static boolean isWoven(Member member) {
        String name = member.getName();
        return member.isSynthetic()
                || PREFIXES.stream().anyMatch(name::startsWith)
                || (member instanceof Method method && returnsInternals(method));
    }

    /**
     * Returns whether the method returns an internal object of a bytecode tool, as
     * {@code getHibernateLazyInitializer()} does.
     */
    public static boolean returnsInternals(Method method) {
        return TYPES.stream().anyMatch(method.getReturnType().getName()::startsWith);
    }

    /** Returns whether a persistence provider declares the field, for example in the class of a lazy collection. */
    public static boolean isOfProvider(Member field) {
        return field.getDeclaringClass().getName().matches("org\\.(hibernate|eclipse\\.persistence)\\..*");
    }

    /** Returns whether the class is a Hibernate proxy for a lazily loaded entity. The proxy's own fields stay empty. */
    public static boolean isLazyProxy(Class<?> type) {
        return DeclaredTypes.hierarchy(type).stream()
                .anyMatch(each -> each.getName().equals(LAZY_PROXY));
    }
}
