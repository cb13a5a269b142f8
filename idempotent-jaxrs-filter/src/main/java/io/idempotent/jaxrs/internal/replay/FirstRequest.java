// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.util.Optional;

import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.core.GenericEntity;
import jakarta.ws.rs.core.Response;

import io.idempotent.jaxrs.internal.replay.ResponseCopier.Sent;
import io.idempotent.jaxrs.internal.replay.ReplayPolicy.Amendment;
import io.idempotent.jaxrs.internal.replay.ReplayPolicy.Audience;
import io.idempotent.jaxrs.internal.replay.ReplayPolicy.Code;
import io.idempotent.jaxrs.internal.replay.ReplayPolicy.Draft;
import io.idempotent.jaxrs.internal.replay.ReplayPolicy.Filtering;
import io.idempotent.jaxrs.internal.replay.ReplayPolicy.Rebuild;
import io.idempotent.jaxrs.internal.replay.ReplayPolicy.Route;
import io.idempotent.jaxrs.internal.replay.ReplayPolicy.Storage;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.PendingAnswer;
import org.jspecify.annotations.Nullable;

/**
 * Stores the response of a request whose method runs, in up to two steps. The commit stores the method's result, or the
 * <em>draft</em>: its response as it is before any filter. If {@link ReplayPolicy} asks for it, one more statement then
 * stores the response that was sent.
 */
final class FirstRequest {
    private final RequestFacts facts;
    private final ReplayPolicy policy;
    private final Runnable onEnd;
    private volatile @Nullable Ending ending;
    private volatile Optional<StoredResponse> draft = Optional.empty();

    /**
     * The digest of the name of the draft's entity type. It is only set if a response may be rebuilt for another
     * caller.
     */
    private volatile String entityType = "";

    /**
     * Describes how the resource method has ended.
     *
     * @param resultDigest the digest of the serialized result, if another caller's result must be compared with it;
     *     otherwise an empty string
     */
    private record Ending(Route route, boolean isThrown, String resultDigest) {}

    /**
     * Creates the handler of one request.
     *
     * @param onEnd runs when nothing reads the request any more
     */
    FirstRequest(RequestFacts facts, Runnable onEnd) {
        this.facts = facts;
        this.policy = facts.policy();
        this.onEnd = onEnd;
    }

    // The following methods run before the commit.

    /** Decides what is stored of the outcome, which is the result or exception with which the method has just ended. */
    Storage ended(Object outcome) {
        Route route = facts.path().of(outcome);
        // Without any provider no digest is needed, because the sent body already is the serialized result.
        boolean comparesResult = policy.storesResults()
                && policy.audience(route) == Audience.CALLER
                && policy.rebuild(route) == Rebuild.IF_ENTITY_IS_EQUAL
                && route.providers() != Code.NONE;
        ending = new Ending(
                route,
                outcome instanceof Throwable,
                comparesResult ? facts.renderer().digest(outcome).orElse("") : "");
        return policy.storage(route);
    }

    /** Makes this request store only the sent response, because the method's result could not be read back. */
    void withholdOutcome() {
        ending = new Ending(new Route(Filtering.DEPENDS_ON_METHOD, Code.UNDECLARED, Code.UNDECLARED), false, "");
        draft = Optional.empty();
    }

    private boolean stores(Storage storage) {
        Ending known = ending;
        return known != null && policy.storage(known.route()) == storage;
    }

    boolean withholdsOutcome() {
        return stores(Storage.RESPONSE);
    }

    boolean restrictsOutcome() {
        return stores(Storage.RESTRICTED_OUTCOME_THEN_RESPONSE);
    }

    boolean awaitsExactResponse() {
        Ending known = ending;
        return policy.isExact() && known != null && amendment(known) == Amendment.ALWAYS;
    }

    private Amendment amendment(Ending known) {
        // A listed exception is stored itself, so a replay needs no draft of its response.
        return policy.amendment(
                known.route(),
                known.isThrown()
                        ? Draft.COMPLETE
                        : draft.map(facts.renderer()::quality).orElse(Draft.MISSING));
    }

    /** Renders the draft (the response before any filter), and returns the bytes that the commit stores. */
    Optional<Bytes> render(@Nullable Object result) {
        draft = withholdsOutcome() ? Optional.empty() : facts.renderer().rendered(result);
        Ending known = ending;
        if (known == null || result == null || policy.audience(known.route()) != Audience.CALLER) {
            return draft.flatMap(StoredResponse::write);
        }
        entityType = facts.renderer().typeTag(result);
        // The statement that stores the sent response may not run, so the commit itself must name the caller.
        boolean isBoundNow =
                amendment(known) != Amendment.ALWAYS && policy.rebuild(known.route()) == Rebuild.IF_ENTITY_IS_EQUAL;
        return isBoundNow ? bound(known, Optional.empty()).write() : draft.flatMap(StoredResponse::write);
    }

    private BoundResponse bound(Ending known, Optional<StoredResponse> sent) {
        return new BoundResponse(
                facts.recipient().tag(Audience.CALLER),
                policy.rebuild(known.route()),
                draft.map(StoredResponse::bodyDigest).orElse(known.resultDigest()),
                entityType,
                sent,
                draft);
    }

    // The following methods run after the commit.

    /**
     * Returns the hooks that copy the response while it is sent and pass the copy to the pending attempt. Returns empty
     * if the stored result is enough for a replay.
     */
    Optional<ResponseHooks> observe(ContainerResponseContext response, PendingAnswer pending) {
        Ending seen = ending;
        boolean isSeen = seen != null || draft.isPresent();
        Ending known = seen == null ? unseen(response) : seen;
        Amendment amendment = isSeen ? amendment(known) : policy.amendment(known.route(), Draft.MISSING);
        if (policy.storesResults() && amendment == Amendment.NEVER) {
            return Optional.empty();
        }
        PendingAnswer.Kind kind = kind(response.getStatus());
        if (!policy.storesResults() && ResponseStatus.isStored(kind, isSeen)) {
            facts.endpoint().cookies().check(response);
        }
        Audience audience = policy.audience(known.route());
        if (audience != Audience.EVERYONE) {
            // Identify the caller now, because the thread that writes the body may have no security context.
            facts.recipient();
        }
        if (!isSeen && audience == Audience.CALLER && policy.storage(known.route()) != Storage.RESPONSE) {
            Response unfiltered = copy(response);
            draft = facts.renderer().rendered(unfiltered);
            entityType = facts.renderer().typeTag(unfiltered);
        }
        boolean isAwaited = amendment == Amendment.ALWAYS;
        return Optional.of(new ResponseCopier(
                new ResponseCopier.Expected(
                        facts.pipeline().resource(),
                        facts.acceptable(),
                        facts.pipeline().maxBody(),
                        (policy.isExact() ? amendment != Amendment.NEVER : isAwaited)
                                && facts.path().mayWrapStream(),
                        policy.storesResults(),
                        isAwaited && policy.isExact()),
                facts.direct(),
                (status, sent) -> pending.answered(kind(status), content(known, amendment, sent)),
                onEnd));
    }

    private PendingAnswer.Kind kind(int status) {
        return facts.renderer().statuses().kind(status, facts.operation().replayStatuses());
    }

    /**
     * Classifies a response for which {@link #ended} was not called. That happens for a null result, for an exception
     * that is not listed for replay, and for a resource without interceptors.
     */
    private Ending unseen(ContainerResponseContext response) {
        Route route = policy.storesResults() || (policy.isExact() && draft.isPresent())
                ? facts.path().ofNothing()
                : facts.path().ofUnseen(response.getEntity(), () -> copy(response));
        return new Ending(route, false, "");
    }

    private static Response copy(ContainerResponseContext response) {
        Object entity = response.getEntity();
        Response.ResponseBuilder copy = Response.status(response.getStatus());
        response.getHeaders().forEach((name, values) -> values.forEach(value -> copy.header(name, value)));
        return copy.entity(entity instanceof GenericEntity<?> generic ? generic.getEntity() : entity)
                .build();
    }

    /**
     * Returns the bytes that replace what the commit has stored. An empty {@code Optional} leaves the record as it is,
     * and zero bytes mean that the record must not be replayed any more.
     */
    private Optional<Bytes> content(Ending known, Amendment amendment, Sent sent) {
        if (amendment == Amendment.NEVER) {
            return Optional.empty();
        }
        if (sent instanceof Sent.Copied copied) {
            return amendment == Amendment.ALWAYS
                    ? written(known, copied.response()).or(() -> Optional.of(Bytes.empty()))
                    : Optional.of(copied.response())
                            .filter(response -> !isDraft(response))
                            .flatMap(response -> written(known, response));
        }
        boolean isGone = awaitsExactResponse()
                || (sent instanceof Sent.Uncopied && policy.storage(known.route()) != Storage.OUTCOME);
        return isGone ? Optional.of(Bytes.empty()) : Optional.empty();
    }

    private Optional<Bytes> written(Ending known, StoredResponse sent) {
        Audience audience = policy.audience(known.route());
        return switch (audience) {
            case EVERYONE -> sent.write();
            case PRINCIPAL, CLIENT ->
                sent.tagged(facts.recipient().tag(audience)).write();
            case CALLER -> bound(known, Optional.of(sent)).write();
        };
    }

    /**
     * Returns whether a replay of the draft would equal the sent response. With {@code DirectWriters} the content types
     * must be exactly equal, because that runtime does not add parameters such as the charset to a replay.
     */
    private boolean isDraft(StoredResponse sent) {
        return draft.filter(stored -> stored.tag().isEmpty()
                        && stored.isSentAs(sent)
                        && (facts.direct().isEmpty()
                                || stored.type()
                                        .map(StoredResponse.Type::text)
                                        .equals(sent.type().map(StoredResponse.Type::text))))
                .isPresent();
    }
}
