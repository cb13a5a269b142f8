// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.internal.bridge.AnswerFormat;
import io.idempotent.internal.bridge.Beginning;
import io.idempotent.internal.bridge.PendingAnswer;
import io.idempotent.internal.bridge.PendingAnswer.Kind;
import io.idempotent.internal.bridge.ServedRequest;
import io.idempotent.internal.feature.http.RequestAttempt;
import io.idempotent.internal.feature.http.ResponseAfterAttempt;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.spi.Bytes;

/**
 * One HTTP request, as the HTTP jar shows it to the protocol. Results and responses are strings. A result or an
 * exception's message that is the name of a {@link Kind} has that kind of status.
 */
public final class StagedRequest implements ServedRequest, AnswerFormat {
    /** The ways in which a request reaches its method. */
    enum Route {
        HEADER,
        HEADER_WITHOUT_TRANSACTION,
        HEADER_ASYNC,
        EXPRESSION,
        EXPRESSION_WITHOUT_TRANSACTION,
        EXPRESSION_CLAIMED,
        EXPRESSION_ASYNC
    }

    private final StagedApplication application;
    private final boolean storesResultAtCommit;
    private PendingAnswer pending;

    /** Creates a request behind a filter that may hide data, so that only the sent response may be replayed. */
    public StagedRequest(StagedApplication application) {
        this(application, false);
    }

    public StagedRequest(StagedApplication application, boolean storesResultAtCommit) {
        this.application = application;
        this.storesResultAtCommit = storesResultAtCommit;
    }

    /** Runs the resource method. The request stays open until the test sends its response or ends it. */
    Object run(Route route, Callable<?> method) throws Exception {
        Call served = call(operation -> operation.serving(this));
        Callable<?> registered = () -> {
            ResponseAfterAttempt.register(application.attempt());
            return method.call();
        };
        return switch (route) {
            case HEADER -> application.joinedTransactional(begin(withHeader(), RequestMode.JOINED), method);
            case HEADER_WITHOUT_TRANSACTION -> application.joined(begin(withHeader(), RequestMode.JOINED), method);
            case HEADER_ASYNC ->
                application.joinedAsync(
                        begin(StagedApplication.async(withHeader()), RequestMode.ASYNC),
                        () -> CompletableFuture.completedFuture(method.call()));
            case EXPRESSION -> application.transactional(served, registered);
            case EXPRESSION_WITHOUT_TRANSACTION -> application.plain(served, registered);
            case EXPRESSION_CLAIMED -> application.inOwnTransaction(() -> application.plain(served, registered));
            case EXPRESSION_ASYNC ->
                application.async(served, () -> CompletableFuture.completedFuture(registered.call()));
        };
    }

    private RequestAttempt begin(Call call, RequestMode mode) {
        RequestAttempt attempt = application.begun(call, mode);
        begun(attempt);
        return attempt;
    }

    Call withHeader() {
        return call(operation -> operation.withResponseFormat(this));
    }

    private Call call(UnaryOperator<Operation> change) {
        Call call = application.call(1);
        return new Call(change.apply(call.operation()), call.digest(), call.fingerprint(), call.origin());
    }

    void send(String response) {
        pending.answered(kind(response, Set.of()), bytesOf(response));
    }

    void endWithoutResponse() {
        pending.endedWithoutResponse();
    }

    /** Returns what a retry gets: a response, a result, or the {@link Refusal}. It is "runs" if the key is released. */
    Object retry() throws Exception {
        try {
            Beginning found = application.drivers.http().begin(withHeader(), RequestMode.JOINED);
            if (found.pending().isPresent()) {
                return "runs";
            }
            return found.content().isPresent()
                    ? new String(found.content().get().toArray(), StandardCharsets.UTF_8)
                    : found.method().call();
        } catch (IdempotencyException rejection) {
            return rejection.refusal();
        }
    }

    @Override
    public AnswerFormat format() {
        return this;
    }

    @Override
    public AnswerFormat formatOfFurtherCall() {
        return this;
    }

    @Override
    public void begun(PendingAnswer attempt) {
        pending = attempt;
    }

    @Override
    public Object replay(Beginning stored) {
        throw new UnsupportedOperationException("Use retry()");
    }

    @Override
    public boolean covers(Type declared) {
        return true;
    }

    @Override
    public Kind kind(Object result, Set<Integer> replayStatuses) {
        Object name = result instanceof Throwable failure ? failure.getMessage() : result;
        return Stream.of(Kind.values())
                .filter(kind -> kind.name().equals(name))
                .findFirst()
                .orElse(result instanceof Throwable ? Kind.ERROR : Kind.SUCCESS);
    }

    @Override
    public Optional<Bytes> write(Object result) {
        return storesResultAtCommit ? bytesOf(result) : Optional.empty();
    }

    static Optional<Bytes> bytesOf(Object response) {
        return Optional.of(Bytes.of(response.toString().getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public Object ofJson(String json) {
        return json;
    }

    @Override
    public boolean awaitsResponse(Object outcome) {
        return true;
    }
}
