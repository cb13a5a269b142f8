// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.core.GenericEntity;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.jaxrs.internal.provider.ClassifiedProvider.Trait;
import io.idempotent.jaxrs.internal.replay.ReplayPolicy.Found;
import io.idempotent.jaxrs.internal.replay.ReplayPolicy.Rebuild;
import io.idempotent.jaxrs.internal.replay.ReplayPolicy.Reply;
import io.idempotent.spi.Beginning;
import org.jspecify.annotations.Nullable;

/**
 * Serves a duplicate: a request whose key was used before, so that its method does not run. This class reads the stored
 * record, and carries out what {@link ReplayPolicy} decides.
 */
final class Duplicate {
    private final RequestFacts facts;
    private final ReplayPolicy policy;
    private final Beginning stored;
    private final StoredOutcome outcome;
    private final Consumer<Function<ContainerResponseContext, Optional<ResponseHooks>>> onResponse;

    /**
     * Describes what the stored record holds for the current caller.
     *
     * @param response the stored response that the replay is built from; empty if it is built from the method's stored
     *     result or exception
     * @param sent the response that the first caller got, which a rebuilt response must equal
     * @param entity the entity of the rebuilt response, if it is known
     */
    private record Finding(
            Found found, Optional<StoredResponse> response, Optional<StoredResponse> sent, Optional<Object> entity) {
        Finding(Found found, Optional<StoredResponse> response) {
            this(found, response, Optional.empty(), Optional.empty());
        }
    }

    /**
     * Prepares the replay of a stored record.
     *
     * @param onResponse receives the function that creates the {@link ResponseHooks} when the replay reaches the
     *     response filters
     */
    Duplicate(
            RequestFacts facts,
            Beginning stored,
            Consumer<Function<ContainerResponseContext, Optional<ResponseHooks>>> onResponse) {
        this.facts = facts;
        this.policy = facts.policy();
        this.stored = stored;
        this.outcome = StoredOutcome.of(stored);
        this.onResponse = onResponse;
    }

    /**
     * Returns the value that replaces the method's result, or a complete response if the key is in a request header.
     * Throws an {@link IdempotencyException} if this caller gets no replay.
     */
    @Nullable
    Object replay() {
        Finding finding = find();
        Reply reply = policy.reply(
                facts.endpoint()
                        .rights()
                        .allows(facts.request(), facts.pipeline().resource()),
                finding.found());
        if (reply == Reply.FORBIDDEN) {
            throw IdempotencyException.of(Refusal.NOT_ALLOWED, facts.operation().name());
        }
        if (reply == Reply.GONE || (finding.found() == Found.FOREIGN_RESPONSE && outcome.isMissing())) {
            throw withheld(finding);
        }
        if (policy.sharesKeys() && (stored.content().isPresent() || outcome.value() != null)) {
            facts.endpoint().sharing().atReplay(facts.request());
        }
        if (reply == Reply.COMPARED_OUTCOME) {
            return compared(finding);
        }
        if (!(outcome.value() instanceof IdempotencyException)) {
            onResponse.accept(made -> {
                made.getHeaders().putSingle(Replay.HEADER, "true");
                return Optional.empty();
            });
        }
        if (policy.storesResults()) {
            return reply == Reply.STORED_RESPONSE
                    ? inPlaceOfOutcome(finding.response().orElseThrow())
                    : outcome.get();
        }
        Replay replay = replayOf(finding.response(), finding.response().isPresent() ? null : outcome.get());
        onResponse.accept(made -> Optional.of(replay));
        return asResult(replay);
    }

    private Object asResult(Replay replay) {
        return policy.sharesKeys()
                ? facts.renderer().as(replay.response(), facts.operation().resultType())
                : replay.response();
    }

    /**
     * Rebuilds the response for another caller, and installs a {@link ComparedReplay} that sends it only if it equals
     * the sent response. A stored exception is mapped to its response here, because a runtime maps only one exception
     * per request, and that mapping may be needed for the rejection.
     */
    private @Nullable Object compared(Finding finding) {
        Optional<ResponseHooks> comparison =
                Optional.of(new ComparedReplay(finding.sent().orElseThrow(), facts, () -> withheld(finding)));
        Object value = outcome instanceof StoredOutcome.Thrown thrown && !outcome.isMissing()
                ? facts.pipeline().mapped(thrown.value()).orElseThrow(() -> withheld(finding))
                : outcome.value();
        onResponse.accept(made -> comparison);
        if (!policy.storesResults()) {
            return asResult(replayOf(finding.response(), value));
        }
        if (outcome instanceof StoredOutcome.Result) {
            return value;
        }
        Replay mapped = replayOf(Optional.empty(), value);
        onResponse.accept(made -> {
            mapped.replace(made, false);
            return comparison;
        });
        return null;
    }

    private Finding find() {
        if (stored.content().isEmpty()) {
            return new Finding(
                    facts.path().isOpaqueFor(outcome.value()) ? Found.OPAQUE_OUTCOME : Found.REPEATABLE_OUTCOME,
                    Optional.empty());
        }
        return BoundResponse.read(stored.content().get())
                .map(this::findIn)
                .orElseGet(
                        () -> findIn(StoredResponse.read(stored.content().get()).orElseThrow(this::gone)));
    }

    private Finding findIn(StoredResponse response) {
        Found found;
        if (response.tag().isEmpty()) {
            // If the method was changed to return an entity, responses stored before the change do not fit it.
            found = policy.storesResults() ? Found.FOREIGN_RESPONSE : Found.RESPONSE;
        } else if (response.isFinished() || policy.storesResults()) {
            found = facts.recipient().has(response.tag().get()) ? Found.RESPONSE : Found.FOREIGN_RESPONSE;
        } else {
            found = facts.endpoint().chain().hasFilter(Trait.OPAQUE) ? Found.OPAQUE_OUTCOME : Found.REPEATABLE_OUTCOME;
        }
        return new Finding(found, Optional.of(response));
    }

    private Finding findIn(BoundResponse bound) {
        if (bound.caller().equals(facts.recipient().exact())) {
            return bound.sent().isPresent()
                    ? new Finding(Found.RESPONSE, bound.sent())
                    : findIn(bound.draft().orElseThrow(this::gone));
        }
        if (!outcome.isMissing()) {
            Object value = outcome.value();
            boolean isEqual = value != null
                    && !bound.entityDigest().isEmpty()
                    && facts.renderer().digest(value).equals(Optional.of(bound.entityDigest()));
            return forAnotherCaller(bound, Optional.empty(), Optional.ofNullable(value), isEqual);
        }
        return bound.draft()
                .filter(any -> !policy.storesResults())
                .map(draft -> fromDraft(bound, draft))
                .orElseGet(() -> new Finding(Found.NO_OUTCOME, Optional.empty()));
    }

    /**
     * Decides what another caller gets from the draft, which is the stored response before any filter. The entity must
     * be restored as an object first, because a filter recognises the data to hide by the entity's class.
     */
    private Finding fromDraft(BoundResponse bound, StoredResponse draft) {
        if (draft.entity() != StoredResponse.Entity.OBJECT) {
            return forAnotherCaller(bound, Optional.of(draft), Optional.empty(), true);
        }
        StoredResponse typed = draft.tag().isPresent() ? draft : draft.tagged(bound.entityType());
        Optional<GenericEntity<Object>> entity = facts.renderer().restored(typed);
        if (entity.isEmpty()) {
            return new Finding(
                    bound.rebuild() == Rebuild.ALWAYS ? Found.REPEATABLE_OUTCOME : Found.NO_OUTCOME,
                    Optional.of(draft));
        }
        return forAnotherCaller(
                bound,
                Optional.of(typed),
                entity.map(GenericEntity::getEntity),
                facts.renderer().isWrittenAs(entity.get(), draft));
    }

    private static Finding forAnotherCaller(
            BoundResponse bound, Optional<StoredResponse> draft, Optional<Object> entity, boolean isEntityEqual) {
        Found found;
        if (bound.rebuild() == Rebuild.ALWAYS || (bound.rebuild() == Rebuild.IF_ENTITY_IS_EQUAL && isEntityEqual)) {
            found = Found.REPEATABLE_OUTCOME;
        } else {
            found = bound.sent().isPresent() ? Found.COMPARABLE_OUTCOME : Found.NO_OUTCOME;
        }
        return new Finding(found, draft, bound.sent(), entity);
    }

    /**
     * Replays the sent response for a method whose result is stored. The response filters first see the stored result,
     * because they may cast the entity. The sent response replaces it after them.
     */
    private @Nullable Object inPlaceOfOutcome(StoredResponse sent) {
        Replay replay = replayOf(Optional.of(sent), null);
        onResponse.accept(made -> {
            replay.replace(made, !outcome.isMissing());
            return Optional.of(replay);
        });
        return outcome.isMissing() ? null : outcome.get();
    }

    private Replay replayOf(Optional<StoredResponse> response, @Nullable Object result) {
        return new Replay(
                facts.operation(),
                response,
                result,
                facts.pipeline().resource(),
                facts.acceptable(),
                facts.renderer().writing(),
                facts.direct());
    }

    /** Returns the {@code answer-gone} rejection, and logs its reason as IDEMPOTENT-481, once per method. */
    private IdempotencyException withheld(Finding finding) {
        String text = "a duplicate gets answer-gone, because no response was sent to its caller, and ";
        if (finding.found() == Found.COMPARABLE_OUTCOME || finding.found() == Found.NO_OUTCOME) {
            List<String> undeclared = facts.path().undeclared(finding.entity());
            text += (finding.found() == Found.NO_OUTCOME
                            ? "no equal one can be rebuilt from the record"
                            : "the rebuilt one differs from the one that was sent")
                    + (undeclared.isEmpty()
                            ? ". Return an entity that the runtime's own writer can write and read, and no stream"
                            : ". If these classes do not depend on the method, annotate them with @RepeatableProvider, or"
                                    + " list them in idempotent.http.repeatable-providers: "
                                    + String.join(", ", undeclared))
                    + ". An anonymous retry counts as another caller if a header differs, unless a PrincipalResolver names"
                    + " its sender";
        } else {
            text +=
                    "an opaque provider could hide a part of the stored one. Declare the providers that warning 480 names"
                            + " repeatable, if they do not depend on the method";
        }
        facts.pipeline().attempts().warn("481", facts.pipeline().resource().method(), text);
        return gone();
    }

    private IdempotencyException gone() {
        return IdempotencyException.of(Refusal.ANSWER_GONE, facts.operation().name());
    }
}
