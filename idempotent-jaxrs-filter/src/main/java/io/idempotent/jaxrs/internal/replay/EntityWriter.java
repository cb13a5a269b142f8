// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Optional;

import jakarta.json.JsonValue;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.MessageBodyWriter;
import jakarta.ws.rs.ext.Providers;

import io.idempotent.jaxrs.internal.platform.DirectWriters;
import io.idempotent.jaxrs.internal.platform.JacksonViews;
import io.idempotent.jaxrs.internal.platform.Runtimes;
import io.idempotent.jaxrs.internal.provider.EntityGraph;
import io.idempotent.spi.Bytes;

/**
 * Writes the entity of one request aside, as the runtime would, and leaves no trace. A writer of the application can use up what it
 * writes, or a view that was chosen for the request. So it is left to the runtime, which calls it once.
 */
record EntityWriter(
        Providers providers, Optional<DirectWriters> direct, Resource resource, JacksonViews views, int maxBody) {

    /** Any object, which a writer for all objects takes. */
    private record Anything() {}

    @SuppressWarnings("unchecked") // The writer is asked for by the entity's own class.
    Optional<MessageBodyWriter<Object>> find(Object entity, Type type, MediaType mediaType) {
        return direct.isPresent()
                ? direct.get().writer(entity.getClass(), type, resource.annotations(), mediaType)
                : Optional.ofNullable(providers.getMessageBodyWriter(
                        (Class<Object>) entity.getClass(), type, resource.annotations(), mediaType));
    }

    /** The body; empty if it is too large, or only the runtime can write it. */
    Optional<Bytes> write(Object entity, Type type, MediaType mediaType, MultivaluedMap<String, Object> headers) {
        Map<Class<?>, Object> chosen = views.current();
        try {
            Optional<MessageBodyWriter<Object>> writer = find(entity, type, mediaType)
                    .filter(found -> isOfRuntime(found) && leavesWhole(entity, found, mediaType));
            if (writer.isEmpty()) {
                return Optional.empty();
            }
            headers.putSingle(HttpHeaders.CONTENT_TYPE, mediaType);
            LimitedBody body = new LimitedBody(maxBody);
            if (direct.isPresent() && direct.get().writesDirectly(writer.get())) {
                direct.get().write(writer.get(), entity, type, mediaType, body);
            } else {
                writer.get().writeTo(entity, entity.getClass(), type, resource.annotations(), mediaType, headers, body);
            }
            return Optional.of(Bytes.of(body.toByteArray()));
        } catch (IOException | RuntimeException | StackOverflowError | LinkageError unwritable) {
            // The runtime will say so when it writes the response, or it knows more then.
            return Optional.empty();
        } finally {
            views.restore(chosen);
        }
    }

    /** A subclass that only has a constructor configures the runtime's writer. */
    private static boolean isOfRuntime(Object writer) {
        return Runtimes.applicationClasses(writer.getClass()).allMatch(type -> type.getDeclaredMethods().length == 0);
    }

    private boolean leavesWhole(Object entity, MessageBodyWriter<?> writer, MediaType mediaType) {
        return entity instanceof CharSequence
                || entity instanceof Number
                || entity instanceof Boolean
                || entity instanceof Character
                || entity instanceof JsonValue
                || (writer.isWriteable(Anything.class, Anything.class, resource.annotations(), mediaType)
                        && !EntityGraph.isWrittenOnce(entity));
    }

    /** A body up to a limit. */
    private static final class LimitedBody extends ByteArrayOutputStream {
        private final int limit;

        LimitedBody(int limit) {
            this.limit = limit;
        }

        @Override
        public synchronized void write(int octet) {
            require(1);
            super.write(octet);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            require(length);
            super.write(bytes, offset, length);
        }

        private void require(int more) {
            if (count + (long) more > limit) {
                throw new IllegalStateException("The response is too large to be stored");
            }
        }
    }
}
