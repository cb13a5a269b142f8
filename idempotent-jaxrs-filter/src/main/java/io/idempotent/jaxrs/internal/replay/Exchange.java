// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;

import jakarta.ws.rs.container.ContainerResponseContext;

import io.idempotent.spi.AnswerFormat;
import io.idempotent.spi.Beginning;
import io.idempotent.spi.PendingAnswer;
import io.idempotent.spi.ServedRequest;
import org.jspecify.annotations.Nullable;

/**
 * One request to an idempotent resource method. If the method runs, {@link FirstRequest} stores its response. Otherwise
 * {@link Duplicate} replays one. Either supplies the {@link ResponseHooks} that follow the response through the providers.
 */
public final class Exchange implements ServedRequest {
    private final RequestFacts facts;
    private final FirstRequest first;
    private final Consumer<PendingAnswer> onBegin;

    /**
     * Creates the hooks when the request's first response reaches the filters. It is used only once, because a second
     * response of the same request only reports an error in sending the first.
     */
    private final AtomicReference<@Nullable Function<ContainerResponseContext, Optional<ResponseHooks>>> onResponse =
            new AtomicReference<>();

    private volatile Optional<ResponseHooks> hooks = Optional.empty();

    Exchange(RequestFacts facts, Consumer<PendingAnswer> onBegin, Runnable onEnd) {
        this.facts = facts;
        this.first = new FirstRequest(facts, onEnd);
        this.onBegin = onBegin;
    }

    @Override
    public AnswerFormat format() {
        return new RequestFormat(first, facts.renderer(), facts.path());
    }

    @Override
    public void begun(PendingAnswer pending) {
        onBegin.accept(pending);
        onResponse.set(response -> first.observe(response, pending));
    }

    @Override
    public boolean withholdsResult() {
        return first.withholdsOutcome();
    }

    @Override
    public boolean storeResponseOnly() {
        first.withholdOutcome();
        return true;
    }

    /**
     * Replays a stored record. Returns the value that replaces the method's result, or a complete response if the key
     * is in a request header.
     */
    @Override
    public @Nullable Object replay(Beginning stored) {
        return new Duplicate(facts, stored, onResponse::set).replay();
    }

    void beforeFilters(ContainerResponseContext response) {
        Function<ContainerResponseContext, Optional<ResponseHooks>> create = onResponse.getAndSet(null);
        if (create != null) {
            hooks = create.apply(response);
        }
        hooks.ifPresent(found -> found.beforeFilters(response));
    }

    Optional<ResponseHooks> hooks() {
        return hooks;
    }

    /** Returns whether sending the response will wait for a store. */
    public boolean storesResponse() {
        return hooks.filter(ResponseCopier.class::isInstance).isPresent();
    }
}
