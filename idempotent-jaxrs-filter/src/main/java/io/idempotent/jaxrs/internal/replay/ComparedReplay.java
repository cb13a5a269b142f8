// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.WriterInterceptorContext;

import io.idempotent.IdempotencyException;
import io.idempotent.jaxrs.internal.platform.DirectWriters;
import io.idempotent.jaxrs.internal.platform.Jersey;
import io.idempotent.spi.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Replays a response to a caller other than the first, without revealing data that providers hide. The response is
 * rebuilt for the new caller, and is sent only if it equals the response that the first caller got. Neither response is
 * safe by itself. The first one could show too much if a provider hides data by the caller's role. The rebuilt one
 * could show too much if a provider hides data only after the resource method has run. If the two are equal, neither
 * case applies.
 *
 * <p>The body passes all filters, interceptors, writers and stream wrappers, and ends in a buffer.
 */
final class ComparedReplay implements ResponseHooks {
    private final StoredResponse sent;
    private final RequestFacts facts;
    private final Optional<DirectWriters> direct;
    private final Supplier<IdempotencyException> rejection;
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private volatile @Nullable Rebuilt rebuilt;
    private volatile Stage stage = Stage.NEW;

    /**
     * The output stream for the body, as the response filters have wrapped it. Everything written to it ends up in
     * {@link #buffer}, and does not reach the client yet.
     */
    private volatile OutputStream wrapped = buffer;

    /**
     * Holds the response that is rebuilt for this caller, with its output stream and header names from before the
     * response filters ran.
     *
     * @param client the runtime's own stream to the client
     * @param ownHeaders the names of the headers that the method has set
     */
    private record Rebuilt(ContainerResponseContext response, OutputStream client, Set<String> ownHeaders) {}

    private enum Stage {
        NEW,
        /**
         * The response filters are running. The response's output stream is a buffer, so that nothing reaches the
         * client before the comparison.
         */
        DIVERTED,
        /**
         * The response filters have finished, and the response has the runtime's own output stream again. The buffer
         * for the comparison is put back in place when the writer interceptors begin.
         */
        FILTERED,
        /**
         * The buffer that holds the body back for the comparison is not the response's output stream any more. A
         * runtime-specific writer (see {@link DirectWriters}) works only with the runtime's own stream. This stage is
         * reached only if no filter has wrapped the buffer, and there is no interceptor that could wrap it.
         */
        UNWRAPPED,
        /**
         * The response that was rebuilt for this caller has been compared with the first caller's, or could not be
         * produced. Any further response to this request is an error response, and is sent without a comparison.
         */
        OVER
    }

    ComparedReplay(StoredResponse sent, RequestFacts facts, Supplier<IdempotencyException> rejection) {
        this.sent = sent;
        this.facts = facts;
        this.direct = facts.direct();
        this.rejection = rejection;
    }

    @Override
    public void beforeFilters(ContainerResponseContext response) {
        if (stage != Stage.NEW) {
            end();
            return;
        }
        rebuilt = new Rebuilt(
                response,
                direct.map(DirectWriters::connection).orElseGet(response::getEntityStream),
                ResponseHeaders.nameSet(response.getHeaders()));
        response.getHeaders().putSingle(Replay.HEADER, "true");
        response.setEntityStream(buffer);
        stage = Stage.DIVERTED;
    }

    @Override
    public void afterFilters(ContainerResponseContext response) {
        if (stage == Stage.OVER) {
            return;
        }
        response.getHeaders().putSingle(Replay.HEADER, "true");
        wrapped = response.getEntityStream();
        if (!response.hasEntity()) {
            requireEqual(Bytes.empty(), rejection::get);
        } else if (direct.isEmpty()) {
            response.setEntityStream(requireRebuilt().client());
            stage = Stage.FILTERED;
        } else if (direct.get().removeIfUnwrapped(buffer)) {
            stage = Stage.UNWRAPPED;
        }
    }

    @Override
    public void aroundInterceptors(WriterInterceptorContext context) throws IOException {
        if (stage == Stage.OVER || stage == Stage.UNWRAPPED) {
            context.proceed();
            return;
        }
        OutputStream client = stage == Stage.FILTERED
                ? context.getOutputStream()
                : requireRebuilt().client();
        Optional<Runnable> restoreHeaders = direct.map(DirectWriters::saveConnectionHeaders);
        context.setOutputStream(wrapped);
        try {
            context.proceed();
            // A stream wrapper such as gzip can hold bytes back until it is closed.
            context.getOutputStream().close();
        } finally {
            restoreHeaders.ifPresent(Runnable::run);
            if (direct.isEmpty()) {
                context.setOutputStream(client);
            }
        }
        Bytes body = requireEqual(
                Bytes.of(buffer.toByteArray()),
                () -> Jersey.mappable(context, rejection.get(), facts.pipeline()::mapped));
        direct.ifPresent(DirectWriters::copyHeadersToConnection);
        client.write(body.toArray());
        if (direct.isPresent()) {
            client.close();
        }
    }

    /**
     * Buffers the body that a runtime-specific writer (see {@link DirectWriters}) produces, and sends it only if it
     * equals the first caller's. Such a writer ends the response as soon as it has closed its stream, so the comparison
     * happens in {@code close}.
     */
    @Override
    public void aroundWriter(WriterInterceptorContext context) throws IOException {
        if (stage != Stage.UNWRAPPED) {
            context.proceed();
            return;
        }
        OutputStream client = context.getOutputStream();
        OutputStream held = new ByteArrayOutputStream() {
            @Override
            public void close() throws IOException {
                if (stage != Stage.OVER) {
                    client.write(requireEqual(Bytes.of(toByteArray()), rejection::get)
                            .toArray());
                    client.close();
                }
            }
        };
        context.setOutputStream(held);
        context.proceed();
        held.close();
    }

    /** Returns the bytes to send, in the order of the first response. Throws if they differ from it. */
    private Bytes requireEqual(Bytes body, Supplier<RuntimeException> failure) {
        end();
        ContainerResponseContext response = requireRebuilt().response();
        Optional<Bytes> decoded =
                WireCopy.decoded(body, response.getHeaders(), facts.pipeline().maxBody());
        boolean isEqual = response.getStatus() == sent.status()
                && isSentBody(body, decoded)
                && ResponseHeaders.reduceTo(
                        response.getHeaders(), sent, requireRebuilt().ownHeaders());
        if (!isEqual) {
            direct.ifPresent(DirectWriters::allowExceptionMapping);
            throw failure.get();
        }
        if (decoded.isEmpty() || body.equals(sent.body())) {
            return sent.body();
        }
        if (decoded.get().equals(sent.body())) {
            return body;
        }
        // The compressed body has another order than the first one, so send the first one without compression.
        response.getHeaders().remove(HttpHeaders.CONTENT_ENCODING);
        response.getHeaders().remove(HttpHeaders.CONTENT_LENGTH);
        return sent.body();
    }

    /** Returns whether a body is the one that was sent, apart from its compression and the order within its JSON. */
    private boolean isSentBody(Bytes body, Optional<Bytes> decoded) {
        return body.equals(sent.body()) || JsonOrder.areEqualInAnyOrder(decoded.orElse(body), sent.body());
    }

    /**
     * Stops buffering the response for the comparison. The runtime gets its own output stream back, because it may have
     * to send an error response.
     */
    private void end() {
        if (stage == Stage.DIVERTED) {
            direct.ifPresentOrElse(
                    DirectWriters::resetStream,
                    () -> requireRebuilt()
                            .response()
                            .setEntityStream(requireRebuilt().client()));
        }
        stage = Stage.OVER;
    }

    private Rebuilt requireRebuilt() {
        return Optional.ofNullable(rebuilt).orElseThrow();
    }
}
