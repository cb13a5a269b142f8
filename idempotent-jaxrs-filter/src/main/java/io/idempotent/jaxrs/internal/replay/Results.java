// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import jakarta.ws.rs.core.GenericEntity;
import jakarta.ws.rs.core.Response;

import io.idempotent.jaxrs.internal.platform.Quarkus;
import io.idempotent.jaxrs.internal.provider.EntityGraph;
import org.jspecify.annotations.Nullable;

/** Takes the result of a resource method apart, which is an entity or a response with one. */
final class Results {
    private Results() {}

    static @Nullable Object entity(@Nullable Object result) {
        Object entity = result != null && Quarkus.standardResponse(result) instanceof Response response
                ? response.getEntity()
                : result;
        return entity instanceof GenericEntity<?> generic ? generic.getEntity() : entity;
    }

    /** Returns whether a result has neither an entity nor a header. */
    static boolean isEmpty(@Nullable Object result) {
        return result == null
                || (Quarkus.standardResponse(result) instanceof Response response
                        && response.getEntity() == null
                        && response.getHeaders().isEmpty());
    }

    /** Returns whether the entity of a result can change after the method has returned. */
    static boolean isMutable(@Nullable Object result) {
        Object entity = entity(result);
        return entity != null && !EntityGraph.consistsOfRecords(entity);
    }
}
