// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.core.MediaType;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.jaxrs.internal.platform.DirectWriters;
import io.idempotent.jaxrs.internal.provider.ClassifiedProvider.Trait;
import io.idempotent.jaxrs.internal.replay.ReplayPolicy.Audience;
import io.idempotent.jaxrs.internal.replay.ReplayPolicy.Filtering;
import io.idempotent.jaxrs.internal.replay.ReplayPolicy.Found;
import io.idempotent.jaxrs.internal.replay.ReplayPolicy.Reply;
import io.idempotent.jaxrs.internal.replay.ReplayPolicy.Storage;
import io.idempotent.spi.AnswerFormat;
import io.idempotent.spi.Beginning;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.KeyedOperation;
import io.idempotent.spi.PendingAnswer;
import io.idempotent.spi.ServedRequest;
import org.jspecify.annotations.Nullable;

/**
 * One request to an idempotent resource method. Every replay of a response, a result or an exception enters at
 * {@link #replay}, and {@link ReplayPolicy} decides on it.
 */
public final class Exchange implements ServedRequest {
    private final ContainerRequestContext request;
    private final KeyedOperation operation;
    private final ResponsePipeline pipeline;
    private final ResponsePipeline.Endpoint endpoint;
    private final ReplayPolicy policy;
    private final ResponseStatus statuses;
    private final Consumer<PendingAnswer> onBegin;
    private final Runnable onEnd;
    private final ResponsePath path;
    private final Optional<DirectWriters> direct;
    private final List<MediaType> acceptable;
    private final ResultRenderer renderer;
    private volatile @Nullable Recipient recipient;
    private volatile @Nullable Storage storage;

    /** This is the response that was rendered for the commit. */
    private volatile @Nullable StoredResponse draft;

    /** This runs for the first response that the runtime shows. A second one reports an error of the first. */
    private volatile Consumer<ContainerResponseContext> onResponse = response -> {};

    private volatile Optional<ResponseHooks> hooks = Optional.empty();

    Exchange(
            ContainerRequestContext request,
            KeyedOperation operation,
            ResponsePipeline pipeline,
            ResponseStatus statuses,
            Consumer<PendingAnswer> onBegin,
            Runnable onEnd) {
        this.request = request;
        this.operation = operation;
        this.pipeline = pipeline;
        this.statuses = statuses;
        this.onBegin = onBegin;
        this.onEnd = onEnd;
        this.endpoint = pipeline.endpoint(request, operation);
        this.policy = endpoint.policy();
        this.path = new ResponsePath(request, pipeline, endpoint);
        this.direct = DirectWriters.of(request);
        this.acceptable = request.getAcceptableMediaTypes();
        this.renderer = pipeline.renderer(request, operation, statuses, direct);
        if (policy.sharesKeys() && pipeline.resource().isAsynchronous() && direct.isEmpty()) {
            // The thread that responds may not know the caller.
            this.recipient = Recipient.of(request, path.headers(), operation.name(), pipeline.attempts());
        }
    }

    private Recipient recipient() {
        Recipient known = recipient;
        if (known == null) {
            known = Recipient.of(request, path.headers(), operation.name(), pipeline.attempts());
            recipient = known;
        }
        return known;
    }

    // The first request.

    @Override
    public AnswerFormat format() {
        return new RequestFormat(this, renderer, path);
    }

    @Override
    public void begun(PendingAnswer pending) {
        onBegin.accept(pending);
        onResponse = response -> observe(response, pending);
    }

    /** Decides what is stored of the method's outcome. */
    Storage ended(Object outcome) {
        Storage decided = policy.storage(path.of(outcome));
        storage = decided;
        return decided;
    }

    @Override
    public boolean withholdsResult() {
        return storage == Storage.RESPONSE;
    }

    Optional<Bytes> render(@Nullable Object result) {
        Optional<StoredResponse> rendered = withholdsResult() ? Optional.empty() : renderer.rendered(result);
        draft = rendered.orElse(null);
        return rendered.flatMap(StoredResponse::write);
    }

    private void observe(ContainerResponseContext response, PendingAnswer pending) {
        // The library has not seen the outcome of a failure that commits, or of a resource without interceptors.
        Storage decided = Objects.requireNonNullElseGet(
                storage,
                () -> policy.storage(
                        !policy.storesResults() && path.isOpaqueFor(response.getEntity())
                                ? Filtering.OPAQUE
                                : Filtering.REPEATABLE));
        if (policy.storesResults() && decided == Storage.OUTCOME) {
            return;
        }
        Audience audience = policy.audience(decided);
        Optional<String> tag = audience == Audience.EVERYONE
                ? Optional.empty()
                : Optional.of(recipient().tag(audience));
        hooks = Optional.of(new FirstResponse(
                new FirstResponse.Expected(
                        pipeline.resource(),
                        acceptable,
                        pipeline.maxBody(),
                        decided != Storage.OUTCOME && path.mayWrapStream(),
                        policy.storesResults()),
                direct,
                (status, sent) -> pending.answered(
                        statuses.kind(status, operation.replayStatuses()), content(sent, decided, tag)),
                onEnd));
    }

    /** Returns nothing to keep what the commit stored, and zero bytes if that must no longer be replayed. */
    private Optional<Bytes> content(FirstResponse.Sent sent, Storage decided, Optional<String> tag) {
        if (sent instanceof FirstResponse.Sent.Copied copied) {
            StoredResponse response = tag.map(copied.response()::tagged).orElse(copied.response());
            return decided == Storage.OUTCOME
                    ? Optional.of(response).filter(any -> !isDraft(response)).flatMap(StoredResponse::write)
                    : response.write().or(() -> Optional.of(Bytes.empty()));
        }
        return sent instanceof FirstResponse.Sent.Uncopied && decided != Storage.OUTCOME
                ? Optional.of(Bytes.empty())
                : Optional.empty();
    }

    /** Direct writers do not complete the content type of a replay. */
    private boolean isDraft(StoredResponse sent) {
        StoredResponse stored = draft;
        return stored != null
                && stored.tag().isEmpty()
                && stored.isSentAs(sent)
                && (direct.isEmpty()
                        || stored.type()
                                .map(StoredResponse.Type::text)
                                .equals(sent.type().map(StoredResponse.Type::text)));
    }

    // A duplicate.

    /**
     * Returns what the method would return, or a response if the key came with the request. It logs IDEMPOTENT-481 if
     * the outcome is withheld.
     */
    @Override
    public @Nullable Object replay(Beginning stored) {
        Optional<StoredResponse> response =
                stored.content().map(content -> StoredResponse.read(content).orElseThrow(this::gone));
        StoredOutcome outcome = StoredOutcome.of(stored);
        Found found = response.map(this::found)
                .orElseGet(() -> path.isOpaqueFor(outcome.value()) ? Found.OPAQUE_OUTCOME : Found.REPEATABLE_OUTCOME);
        Reply reply = policy.reply(endpoint.rights().allows(request, pipeline.resource()), found);
        if (reply == Reply.FORBIDDEN) {
            throw IdempotencyException.of(Refusal.NOT_ALLOWED, operation.name());
        }
        if (reply == Reply.GONE || (found == Found.FOREIGN_RESPONSE && outcome.isMissing())) {
            pipeline.attempts()
                    .warn(
                            "481",
                            pipeline.resource().method(),
                            "a duplicate gets answer-gone, because no response was sent to its caller, and an opaque provider"
                                    + " could hide a part of the stored one. Declare the providers that warning 480 names"
                                    + " repeatable, if they do not depend on the method");
            throw gone();
        }
        if (policy.sharesKeys() && (response.isPresent() || outcome.value() != null)) {
            endpoint.sharing().atReplay(request);
        }
        if (!(outcome.value() instanceof IdempotencyException)) {
            onResponse = made -> made.getHeaders().putSingle(Replay.HEADER, "true");
        }
        if (policy.storesResults()) {
            return reply == Reply.STORED_RESPONSE ? inPlaceOf(outcome, response.orElseThrow()) : outcome.get();
        }
        Replay replay = replayOf(response, response.isPresent() ? null : outcome.get());
        onResponse = made -> hooks = Optional.of(replay);
        return policy.sharesKeys() ? renderer.as(replay.response(), operation.resultType()) : replay.response();
    }

    private Found found(StoredResponse response) {
        if (response.tag().isEmpty()) {
            // A method that has been changed to return an entity has no use for its earlier responses.
            return policy.storesResults() ? Found.FOREIGN_RESPONSE : Found.RESPONSE;
        }
        if (response.isFinished() || policy.storesResults()) {
            return recipient().has(response.tag().get()) ? Found.RESPONSE : Found.FOREIGN_RESPONSE;
        }
        return endpoint.chain().hasFilter(Trait.OPAQUE) ? Found.OPAQUE_OUTCOME : Found.REPEATABLE_OUTCOME;
    }

    /** Filters see the outcome if it is stored, since they may cast it. The sent response replaces it behind them. */
    private @Nullable Object inPlaceOf(StoredOutcome outcome, StoredResponse sent) {
        Replay replay = replayOf(Optional.of(sent), null);
        onResponse = made -> {
            replay.replace(made, !outcome.isMissing());
            hooks = Optional.of(replay);
        };
        return outcome.isMissing() ? null : outcome.get();
    }

    private Replay replayOf(Optional<StoredResponse> response, @Nullable Object result) {
        return new Replay(operation, response, result, pipeline.resource(), acceptable, renderer.writing(), direct);
    }

    private IdempotencyException gone() {
        return IdempotencyException.of(Refusal.ANSWER_GONE, operation.name());
    }

    // The response.

    void beforeFilters(ContainerResponseContext response) {
        Consumer<ContainerResponseContext> first = onResponse;
        onResponse = later -> {};
        first.accept(response);
        hooks.ifPresent(found -> found.beforeFilters(response));
    }

    Optional<ResponseHooks> hooks() {
        return hooks;
    }

    /** Whether sending the response will wait for a store. */
    public boolean storesResponse() {
        return hooks.filter(FirstResponse.class::isInstance).isPresent();
    }
}
