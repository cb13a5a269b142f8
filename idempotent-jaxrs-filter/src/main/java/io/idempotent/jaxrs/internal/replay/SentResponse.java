// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.util.Map;
import java.util.Optional;

import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.WriterInterceptorContext;

import io.idempotent.jaxrs.internal.platform.JacksonViews;
import io.idempotent.jaxrs.internal.platform.Quarkus;
import io.idempotent.spi.Bytes;
import org.jspecify.annotations.Nullable;

/** Follows the response of a first request to its client, and decides whether it replaces what the commit has stored. */
final class SentResponse {
    private final RequestFacts facts;
    private final Optional<Ending> ending;
    private final boolean isAwaited;
    private final boolean expectsOthers;

    // These fields describe the response before the filters.
    private final int status;
    private final boolean asksForRetry;
    private final boolean isOnlyStatus;
    private final boolean isEntityAsStored;

    private volatile boolean isEntityFiltered;

    /**
     * Looks at a response that no filter has seen yet.
     *
     * @param ending empty after an exception that is not replayed, and for a resource without interceptors
     * @param isAwaited whether duplicates wait for this response
     */
    SentResponse(
            RequestFacts facts,
            Optional<Ending> ending,
            boolean isAwaited,
            boolean expectsOthers,
            ContainerResponseContext response) {
        this.facts = facts;
        this.ending = ending;
        this.isAwaited = isAwaited;
        this.expectsOthers = expectsOthers;
        this.status = response.getStatus();
        this.asksForRetry = status >= 400 && response.getHeaderString(HttpHeaders.RETRY_AFTER) != null;
        this.isOnlyStatus =
                !response.hasEntity() && response.getHeaders().keySet().stream().noneMatch(ResponseHeaders::isStored);
        this.isEntityAsStored = hasStoredEntity(response.getEntity());
    }

    /** Returns whether the response is an error with the header {@code Retry-After}. */
    boolean asksForRetry() {
        return asksForRetry;
    }

    /** The application's own mapper can map a rejection that an interceptor has thrown after the method's success. */
    boolean rejectsSuccess() {
        return asksForRetry && hasSucceeded();
    }

    /** Returns whether the commit has stored a response, or waits for one. */
    boolean mayReplaceOutcome() {
        return ending.filter(known -> isAwaited || known.storage().stored().isPresent())
                .isPresent();
    }

    /** Sends the stored body if nothing can have changed it, so that the entity is serialized only once. */
    void beforeWriter(WriterInterceptorContext context) {
        boolean isUnchanged = hasStoredEntity(context.getEntity());
        isEntityFiltered = isEntityAsStored && !isUnchanged;
        JacksonViews views = facts.pipeline().views();
        Optional<StoredResponse> stored = ending.filter(known -> isUnchanged
                        && facts.providers().leaveEntity()
                        && known.views().equals(views.current()))
                .flatMap(known -> known.storage().stored())
                .filter(response -> response.isBodyFor(context.getMediaType()));
        if (stored.isPresent()) {
            Quarkus.replaceEntity(context, stored.get().body().toArray());
            // No serializer will run and clear the view, so it would affect the thread's next request.
            views.restore(Map.of());
        }
    }

    /**
     * Returns the bytes that replace the stored outcome. An empty {@code Optional} leaves the record as it is, and a
     * value of length 0 means that nothing is replayed any more.
     */
    Optional<Bytes> chooseContent(ResponseCopier.Copy copy) {
        // A container can throw after a commit that has taken effect, as Open Liberty does if the reply to an XA commit
        // is lost. That error is not the method's response, so it must not replace the committed result.
        boolean isContainersError =
                hasSucceeded() && status >= 500 && !facts.pipeline().resource().isAsynchronous();
        if (copy instanceof ResponseCopier.Copy.Whole whole && !isContainersError) {
            return isAwaited || differsFromReplay(whole.response())
                    ? Optional.of(withNotes(whole.response()).write().orElse(Bytes.empty()))
                    : Optional.empty();
        }
        return isAwaited && ending.isPresent() ? Optional.of(Bytes.empty()) : Optional.empty();
    }

    /** Returns whether a replay of what the commit has stored would differ from the response that was sent. */
    private boolean differsFromReplay(StoredResponse sent) {
        Storage storage = ending.orElseThrow().storage();
        if (storage instanceof Storage.Written written) {
            StoredResponse stored = written.response().withoutNotes();
            // A runtime with DirectWriters adds no charset to a replay, so the content types must be equal there.
            boolean isTypeEqual =
                    facts.direct().isEmpty() || contentType(stored).equals(contentType(sent));
            return !stored.isSentAs(sent) || !isTypeEqual;
        }
        // A declared provider repeats its change in a replay. And other callers need the draft for their own views.
        boolean isRepeated = isEntityFiltered || expectsOthers;
        return !isRepeated
                && storage.stored()
                        .filter(draft -> !draft.body().equals(sent.body()))
                        .isPresent();
    }

    private StoredResponse withNotes(StoredResponse sent) {
        if (isOnlyStatus && ending.filter(Ending::isThrown).isEmpty()) {
            return sent.forAudience(Audience.STATUS);
        }
        Optional<Object> entity = ending.map(Ending::entity);
        boolean isUntouched = facts.providers().isEmpty()
                && entity.filter(body -> StoredResponse.Entity.of(body) != StoredResponse.Entity.OBJECT)
                        .filter(facts::isRepeatable)
                        .isPresent();
        return entity.map(body -> facts.renderer().typed(sent, body))
                .orElse(sent)
                .forAudience(isUntouched ? Audience.SHARERS : Audience.FIRST);
    }

    private boolean hasStoredEntity(@Nullable Object entity) {
        return ending.filter(known -> known.hasEntity(entity)).isPresent();
    }

    private boolean hasSucceeded() {
        return ending.filter(Ending::hasSucceeded).isPresent();
    }

    private static Optional<String> contentType(StoredResponse response) {
        return response.type().map(StoredResponse.Type::text);
    }
}
