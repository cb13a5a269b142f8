// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.provider;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Set;

import jakarta.ws.rs.ext.MessageBodyWriter;

/**
 * Describes what one class of the application, a JAX-RS provider, a serializer or an entity class, can do to a
 * response.
 *
 * @param isDeclared whether the application has declared the class repeatable, for example with
 *     {@code @RepeatableProvider}
 * @param threadLocals the static {@code ThreadLocal} fields that the class's code uses
 * @param called the names of the application's methods that the class calls, which an entity's class can override
 */
public record ClassifiedProvider(
        Class<?> type, boolean isDeclared, Set<Trait> traits, List<Field> threadLocals, Set<String> called) {
    /** An ability of a provider that the analysis of its class files has found. */
    public enum Trait {
        /**
         * The provider can hide response data from the client, and what it hides may depend on state that the resource
         * method sets. A replay skips the method, so it could reveal that data. A provider that is declared repeatable,
         * for example with {@code @RepeatableProvider}, never has this trait.
         */
        OPAQUE,

        READS_STATE,
        /** The code reads state, and also calls something that could reach JPA. */
        MAY_RUN_QUERY,
        CHANGES_STATE,
        INSPECTS_ENTITY,
        REPLACES_ENTITY,
        WRAPS_STREAM
    }

    /** Returns the name under which {@code idempotent.http.repeatable-providers} lists the class. */
    public String name() {
        return Classifier.name(type);
    }

    public boolean isBodyWriter() {
        return MessageBodyWriter.class.isAssignableFrom(type);
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }
}
