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

    /** Serializes a result. Returns empty if the caller is not known yet, or the result cannot be written in advance. */
    static Optional<ResultDraft> of(Object result, String resultDigest, ResponseTraits traits, RequestFacts facts) {
        Optional<Recipient> caller = facts.recipientAtCommit();
        Optional<StoredResponse> rendered =
                caller.flatMap(any -> facts.renderer().rendered(result));
        if (caller.isEmpty() || rendered.isEmpty()) {
            return Optional.empty();
        }
        StoredResponse noted = rendered.get().noting(NOTE, "true");
        // A replay discards what filters do to a finished response, but they must be able to change the draft.
        StoredResponse stored = facts.endpoint().chain().hasFilters() ? noted : noted.finished();
        BoundResponse bound = new BoundResponse(
                facts.policy().boundTo(caller.get(), traits),
                facts.policy().rebuild(traits),
                resultDigest,
                "",
                Optional.of(stored),
                Optional.empty());
        return bound.write().map(content -> new ResultDraft(caller.get(), rendered.get(), content));
    }

    static boolean isDraft(StoredResponse stored) {
        return stored.note(NOTE).isPresent();
    }

    /**
     * Returns whether a stored response is a draft, and the stored result is written as that draft in the current
     * request. The retry is then better served from the result: nobody may have seen the first response, and code that
     * changes the result after the commit, such as an EJB's interceptor, does so again only if it gets the object.
     */
    static boolean isReproducedBy(Object result, StoredResponse stored, ResultRenderer renderer) {
        return isDraft(stored)
                && renderer.rendered(result)
                        .filter(again -> again.isSentAs(stored.without(NOTE)))
                        .isPresent();
    }
}
