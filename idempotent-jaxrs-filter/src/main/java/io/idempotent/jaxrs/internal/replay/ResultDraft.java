// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.util.Optional;

import io.idempotent.jaxrs.internal.replay.ReplayPolicy.ResponseTraits;
import io.idempotent.spi.Bytes;

/**
 * The draft that a method with a key expression stores beside its result, in its own transaction. If the client then
 * gets exactly this response, the request needs no further commit.
 *
 * <p>The draft takes the place of the sent response in a {@link BoundResponse}, because older releases look only there.
 * A note, which those releases ignore, tells the draft from a response that is known to have been sent.
 *
 * @param recipient the caller to whom the draft is bound
 * @param response the result as the runtime writes it, before any filter
 * @param content the bytes to store
 */
record ResultDraft(Recipient recipient, StoredResponse response, Bytes content) {
    private static final String NOTE = "Proxy-Idempotent-Draft";

    /**
     * Serializes a result. Returns empty if the caller or the response cannot be known before the commit. The response
     * is known only for a result that consists of records.
     */
    static Optional<ResultDraft> of(Object result, String resultDigest, ResponseTraits traits, RequestFacts facts) {
        Optional<Recipient> caller = facts.draftRecipient();
        if (caller.isEmpty() || ResponsePath.isMutable(result)) {
            return Optional.empty();
        }
        // A runtime can have a writer that turns any object into text, and yet send JSON if the method names no type.
        Optional<StoredResponse> rendered = facts.renderer().rendered(result).filter(StoredResponse::isJson);
        if (rendered.isEmpty()) {
            return Optional.empty();
        }
        BoundResponse bound = new BoundResponse(
                facts.policy().boundTo(caller.get(), traits),
                facts.policy().rebuild(traits),
                resultDigest,
                "",
                Optional.of(inTheFormOfASentResponse(rendered.get())),
                Optional.empty());
        return bound.write().map(content -> new ResultDraft(caller.get(), rendered.get(), content));
    }

    private static StoredResponse inTheFormOfASentResponse(StoredResponse draft) {
        StoredResponse.Type type =
                new StoredResponse.Type(draft.type().orElseThrow().text(), false);
        return draft.with(type, draft.entity(), draft.body())
                .noting(NOTE, "true")
                .finished();
    }

    static boolean isDraft(StoredResponse stored) {
        return stored.note(NOTE).isPresent();
    }

    /** Returns whether a stored draft equals the response to which its result has been serialized again. */
    static boolean isReproducedBy(StoredResponse again, StoredResponse stored) {
        return again.isSentAs(stored.without(NOTE));
    }
}
