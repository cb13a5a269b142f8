// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.util.Objects;
import java.util.Optional;

import io.idempotent.ResultNotStorableException;
import io.idempotent.jaxrs.internal.provider.EntityGraph;
import org.jspecify.annotations.Nullable;

/**
 * Chooses what a method's transaction stores. The real providers cannot run before the commit, and a replay cannot show
 * whether they need the method. So only their declarations let the commit store a response.
 *
 * @param expectsOthers whether callers other than the first may ask for the response
 */
record StorageRule(RequestFacts facts, boolean expectsOthers) {
    /** Chooses the storage for a result or an exception, and serializes a result that the commit may store. */
    Storage choose(@Nullable Object outcome) {
        if (outcome instanceof Throwable thrown) {
            return facts.isRepeatable(thrown) ? new Storage.Draft(Optional.empty()) : new Storage.Done();
        }
        if (Results.isEmpty(outcome)) {
            return chooseForStatus(outcome);
        }
        Object result = Objects.requireNonNull(outcome);
        Optional<StoredResponse> draft =
                facts.isRepeatable(result) ? facts.renderer().rendered(result) : Optional.empty();
        if (draft.isEmpty()) {
            return new Storage.Done();
        }
        return facts.providers().isEmpty()
                ? chooseWithoutProviders(draft.get(), result)
                : chooseForDeclared(draft.get(), result);
    }

    private Storage chooseForStatus(@Nullable Object result) {
        ResponseProviders providers = facts.providers();
        if (facts.storesReturnOfVoid() && providers.areDeclared()) {
            return new Storage.Draft(Optional.empty());
        }
        Optional<StoredResponse> status = facts.renderer().rendered(result);
        if (status.isEmpty()) {
            return new Storage.Done();
        }
        if (!providers.areDeclared()) {
            return new Storage.Status(
                    providers.withoutFilterHeaders(status.get()).forAudience(Audience.STATUS));
        }
        return providers.isEmpty() ? new Storage.Written(status.get()) : new Storage.Draft(status);
    }

    /** A getter may show another caller less, so that caller needs a copy of an entity that has getters. */
    private Storage chooseWithoutProviders(StoredResponse draft, Object result) {
        if (!expectsOthers) {
            return new Storage.Written(draft.forAudience(Audience.FIRST));
        }
        if (!hasOwnClasses(draft, result)) {
            return new Storage.Written(draft.forAudience(Audience.SHARERS));
        }
        return new Storage.Written(findRestorable(draft, result).orElse(draft).forAudience(Audience.FIRST));
    }

    private static boolean hasOwnClasses(StoredResponse draft, Object result) {
        return draft.entity() == StoredResponse.Entity.OBJECT
                && !EntityGraph.classes(Objects.requireNonNull(Results.entity(result)))
                        .isEmpty();
    }

    private Storage chooseForDeclared(StoredResponse draft, Object result) {
        if (facts.providers().leaveEntity() && !expectsOthers) {
            // The replay needs no copy of the entity, so its class need not be deserializable.
            return new Storage.Draft(Optional.of(draft));
        }
        Optional<StoredResponse> replayable =
                draft.entity() == StoredResponse.Entity.OBJECT ? findRestorable(draft, result) : Optional.of(draft);
        if (replayable.isEmpty()) {
            rejectIfHiddenOnce(draft, result);
            return new Storage.Done();
        }
        // A draft that other callers need is never replaced, so it must serve the first caller's retry, too.
        return expectsOthers && !isSerializedAlike(draft, result) ? new Storage.Done() : new Storage.Draft(replayable);
    }

    private boolean isSerializedAlike(StoredResponse draft, Object result) {
        return facts.renderer().rendered(result).equals(Optional.of(draft));
    }

    /**
     * Returns the draft with its entity's type, if a replay can deserialize it. All fields of the copy must be equal,
     * because a filter or a getter may decide by one that the body lacks.
     */
    private Optional<StoredResponse> findRestorable(StoredResponse draft, Object result) {
        Object entity = Results.entity(result);
        StoredResponse typed = facts.renderer().typed(draft, result);
        return facts.renderer()
                .restore(typed, copy -> EntityGraph.areEqual(entity, copy))
                .map(any -> typed);
    }

    /** The runtime serializes the entity again behind a provider, and would show what a getter has hidden only once. */
    private void rejectIfHiddenOnce(StoredResponse draft, Object result) {
        boolean showsMore = facts.renderer()
                .rendered(result)
                .filter(again -> !again.equals(draft))
                .flatMap(again -> findRestorable(again, result))
                .isPresent();
        if (showsMore) {
            throw new ResultNotStorableException(
                    facts.operation().name(),
                    "a getter or serializer hides a field only when it is first called. Let it leave its state as it is.",
                    null);
        }
    }
}
