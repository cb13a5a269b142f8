// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.provider;

import java.io.InputStream;
import java.util.List;
import java.util.Set;

import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.StreamingOutput;

import io.idempotent.jaxrs.internal.provider.Classifier.Role;
import org.jspecify.annotations.Nullable;

/**
 * An entity with the classes that occur in it, so that several questions to a {@link ProviderChain} need only one walk
 * through the entity. Use an instance for one decision only, because the application may change the entity later.
 */
public final class InspectedEntity {
    private final Object entity;
    private final Role role;
    private volatile @Nullable Set<Class<?>> classes;

    /**
     * Wraps an entity.
     *
     * @param types the content types that the response to the current request may get
     */
    public InspectedEntity(Object entity, List<MediaType> types) {
        this.entity = entity;
        this.role = types.stream().anyMatch(Jaxb::isXml) ? Role.XML_ENTITY : Role.ENTITY;
    }

    Role role() {
        return role;
    }

    Object entity() {
        return entity;
    }

    /** Returns the result of {@link EntityGraph#classes}. A stream has none, because no serializer writes it. */
    Set<Class<?>> classes() {
        Set<Class<?>> known = classes;
        if (known == null) {
            boolean isStream = entity instanceof StreamingOutput || entity instanceof InputStream;
            known = isStream ? Set.of() : EntityGraph.classes(entity);
            classes = known;
        }
        return known;
    }
}
