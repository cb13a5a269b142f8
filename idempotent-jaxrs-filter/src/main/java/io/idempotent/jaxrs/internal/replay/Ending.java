// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

import io.idempotent.internal.bridge.PendingAnswer;
import io.idempotent.jaxrs.internal.provider.FieldSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * Describes how a resource method has ended, and what its transaction stores.
 *
 * @param outcome the method's result or exception
 * @param entity the result's entity, which is read early because the runtime closes a {@code Response}
 * @param fields the state of the entity when it was serialized; empty if it cannot change or was not serialized
 * @param views the serializer's views of the thread at that time
 */
record Ending(
        @Nullable Object outcome,
        @Nullable Object entity,
        boolean hasSucceeded,
        Storage storage,
        Optional<FieldSnapshot> fields,
        Map<Class<?>, Object> views) {

    static Ending of(@Nullable Object outcome, Storage storage, RequestFacts facts) {
        boolean hasSucceeded =
                outcome == null || facts.renderer().kind(outcome, Set.of()) == PendingAnswer.Kind.SUCCESS;
        Object entity = outcome instanceof Throwable ? null : Results.entity(outcome);
        Optional<FieldSnapshot> fields = Optional.ofNullable(entity)
                .filter(any -> storage.stored().isPresent() && Results.isMutable(entity))
                .map(FieldSnapshot::new);
        return new Ending(
                outcome,
                entity,
                hasSucceeded,
                storage,
                fields,
                facts.pipeline().views().current());
    }

    /** Returns this ending without a response for the commit, so that duplicates wait for the one that is sent. */
    Ending withoutDraft() {
        return new Ending(outcome, entity, hasSucceeded, new Storage.Done(), Optional.empty(), views);
    }

    boolean isThrown() {
        return outcome instanceof Throwable;
    }

    /** Returns whether a response's entity is still the one that the method has returned, with the same fields. */
    @SuppressWarnings("ReferenceEquality") // An equal entity can be serialized differently.
    boolean hasEntity(@Nullable Object current) {
        return Results.entity(current) == entity
                && fields.filter(FieldSnapshot::hasChanged).isEmpty();
    }
}
