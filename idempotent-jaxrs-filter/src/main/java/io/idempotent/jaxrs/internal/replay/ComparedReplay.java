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
import jakarta.ws.rs.ext.WriterInterceptorContext;

import io.idempotent.IdempotencyException;
import io.idempotent.jaxrs.internal.platform.DirectWriters;
import io.idempotent.jaxrs.internal.platform.Jersey;
import io.idempotent.spi.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Holds back a response that is rebuilt for another caller, until it is known to equal the response that was sent. The
 * sent response could show that caller too much, because a provider hides data by role. The rebuilt response could also
 * show too much, because a provider hides data only after the method has run. If the two are equal, neither the role
 * alone nor the method alone has hidden anything.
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

    /** The entity stream after the response filters have wrapped it. Whatever is written to it ends in the buffer. */
    private volatile OutputStream wrapped = buffer;

    /**
     * Holds the rebuilt response, and what was noted about it before the response filters ran.
     *
     * @param client the runtime's own stream to the client
     * @param ownHeaders the names of the headers that the method has set
     */
    private record Rebuilt(ContainerResponseContext response, OutputStream client, Set<String> ownHeaders) {}

    private enum Stage {
        NEW,
        /** The response filters are running, and the buffer has replaced the runtime's stream to the client. */
        DIVERTED,
        /** The filters have finished, and the runtime has its own stream back until the writer interceptors begin. */
        FILTERED,
        /**
         * No provider has wrapped the stream or still can, so the buffer was removed: a direct writer needs the
         * runtime's own stream.
         */
        UNWRAPPED,
        /** The comparison has ended. Any further response of this request reports an error, and is not compared. */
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
            response.setEntityStream(rebuilt().client());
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
        OutputStream client =
                stage == Stage.FILTERED ? context.getOutputStream() : rebuilt().client();
        context.setOutputStream(wrapped);
        try {
            context.proceed();
            // A stream wrapper such as gzip can hold bytes back until it is closed.
            context.getOutputStream().close();
        } finally {
            if (direct.isEmpty()) {
                context.setOutputStream(client);
            }
        }
        requireEqual(
                Bytes.of(buffer.toByteArray()),
                () -> Jersey.mappable(context, rejection.get(), facts.pipeline()::mapped));
        buffer.writeTo(client);
        if (direct.isPresent()) {
            client.close();
        }
    }

    /**
     * Buffers and compares the body of a direct writer (see {@link DirectWriters}). Such a writer ends the response as
     * soon as it has closed its stream, so the comparison happens in {@code close}.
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
                    requireEqual(Bytes.of(toByteArray()), rejection::get);
                    writeTo(client);
                    client.close();
                }
            }
        };
        context.setOutputStream(held);
        context.proceed();
        held.close();
    }

    private void requireEqual(Bytes body, Supplier<RuntimeException> failure) {
        end();
        ContainerResponseContext response = rebuilt().response();
        boolean isEqual = response.getStatus() == sent.status()
                && (body.equals(sent.body())
                        || WireCopy.decoded(
                                        body,
                                        response.getHeaders(),
                                        facts.pipeline().maxBody())
                                .equals(Optional.of(sent.body())))
                && ResponseHeaders.reduceTo(
                        response.getHeaders(), sent, rebuilt().ownHeaders());
        if (!isEqual) {
            throw failure.get();
        }
    }

    /**
     * Ends the comparison, and gives the runtime its own stream back, because it may have to send an error response.
     */
    private void end() {
        if (stage == Stage.DIVERTED) {
            direct.ifPresentOrElse(
                    DirectWriters::resetStream,
                    () -> rebuilt().response().setEntityStream(rebuilt().client()));
        }
        stage = Stage.OVER;
    }

    private Rebuilt rebuilt() {
        return Optional.ofNullable(rebuilt).orElseThrow();
    }
}
