// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.util.regex.Pattern;

import io.idempotent.internal.support.types.ClassFile;
import io.idempotent.internal.support.types.DeclaredTypes;

/**
 * Recognizes the calls in an application's code that flush a persistence context.
 *
 * <p>Products: Hibernate ORM 6.6, and Panache of Quarkus 3.33. Tests: {@code LateObserverTest}.
 */
public final class JpaCalls {
    /** Matches the types of JPA, Hibernate and Panache. An entity or a repository can inherit its flush from them. */
    private static final Pattern OF_JPA =
            Pattern.compile("(jakarta\\.persistence|org\\.hibernate|io\\.quarkus\\.hibernate\\.orm)\\..+");

    private JpaCalls() {}

    public static boolean flushes(ClassFile.Signature called, ClassLoader loader) {
        return called.name().matches("flush|persistAndFlush") && isOfJpa(called.owner(), loader);
    }

    private static boolean isOfJpa(String owner, ClassLoader loader) {
        try {
            return DeclaredTypes.hierarchy(Class.forName(owner, false, loader)).stream()
                    .anyMatch(type -> OF_JPA.matcher(type.getName()).matches());
        } catch (ClassNotFoundException | LinkageError _) {
            return false;
        }
    }
}
