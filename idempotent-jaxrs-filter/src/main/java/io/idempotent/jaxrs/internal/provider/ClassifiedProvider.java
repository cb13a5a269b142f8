// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.provider;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Set;

/**
 * A provider, serializer or entity class of the application, together with what it can do to a response.
 *
 * @param isDeclared whether the application has declared the class repeatable; the traits come from the analysis
 * @param threadLocals the static {@code ThreadLocal} fields that the class's code uses
 * @param called the names of the application's methods that the class calls, which an entity's class can override
 */
public record ClassifiedProvider(
        Class<?> type, boolean isDeclared, Set<Trait> traits, List<Field> threadLocals, Set<String> called) {
    /** An ability of a provider that the analysis of its class files has found. */
    public enum Trait {
        /** The provider can hide data, may depend on the resource method for that, and is not declared repeatable. */
        OPAQUE,

        READS_STATE,
        CHANGES_STATE,
        INSPECTS_ENTITY,
        REPLACES_ENTITY,
        WRAPS_STREAM
    }

    /** Returns the name under which {@code idempotent.http.repeatable-providers} lists the class. */
    public String name() {
        return Classifier.name(type);
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }
}
