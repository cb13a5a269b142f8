// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.ext.Providers;

import io.idempotent.spi.Bytes;

/**
 * What this process has learned of a method's answers, by their status. A filter of the application may look at the type of an
 * answer, which no record has: so an answer that the filters have yet to see is read again as what the method made it of.
 * Thread-safe.
 */
final class AnswerProfile {
    private final Optional<Providers> providers;
    private final Annotation[] annotations;

    /** What the last answer was made of. */
    private final Map<Integer, Type> types = new ConcurrentHashMap<>();

    /** Whether such answers can be read again. */
    private final Map<Integer, Boolean> readable = new ConcurrentHashMap<>();

    /** Whether the application's layers have left all answers as they were made. */
    private final Map<Integer, Boolean> leftAlone = new ConcurrentHashMap<>();

    AnswerProfile(Optional<Providers> providers, Resource resource) {
        this.providers = providers;
        this.annotations = resource.annotations();
    }

    /** An answer as the method made it. */
    void made(ContainerResponseContext response) {
        if (response.hasEntity()) {
            Type declared = response.getEntityType();
            types.put(
                    response.getStatus(),
                    declared instanceof ParameterizedType
                            ? declared
                            : response.getEntity().getClass());
        }
    }

    /** Whether a new answer is recorded as one that no layer changes: else one that cannot be read again would change. */
    boolean isFinished(StoredAnswer made) {
        return leftAlone.getOrDefault(made.status(), false) && !readable.getOrDefault(made.status(), false);
    }

    /** Whether what was recorded of an answer needs no second record when it is sent. */
    boolean isRecorded(StoredAnswer recorded, StoredAnswer sent) {
        boolean isSame = recorded.isSentAs(sent);
        leftAlone.merge(recorded.status(), isSame, Boolean::logicalAnd);
        return isSame && (recorded.isFinished() || isReadable(recorded));
    }

    private boolean isReadable(StoredAnswer recorded) {
        return readable.computeIfAbsent(
                recorded.status(),
                any -> recorded.entity() != StoredAnswer.Entity.OBJECT
                        || read(recorded, Object.class).isPresent());
    }

    /** What an answer was made of, if nothing is lost. */
    @SuppressWarnings("unchecked") // The runtime reads the class that it is asked for.
    Optional<Object> read(StoredAnswer answer, Type declared) {
        Type type = types.getOrDefault(answer.status(), declared);
        try {
            MediaType mediaType = MediaType.valueOf(answer.type().orElseThrow().text());
            Class<Object> raw =
                    (Class<Object>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
            Object entity = providers
                    .orElseThrow()
                    .getMessageBodyReader(raw, type, annotations, mediaType)
                    .readFrom(
                            raw,
                            type,
                            annotations,
                            mediaType,
                            new MultivaluedHashMap<>(),
                            new ByteArrayInputStream(answer.body().toArray()));
            return Optional.of(entity).filter(read -> answer.body().equals(written(read, type, mediaType)));
        } catch (IOException | RuntimeException | StackOverflowError | LinkageError unreadable) {
            return Optional.empty();
        }
    }

    @SuppressWarnings("unchecked") // The writer is asked for by the entity's own class.
    private Bytes written(Object entity, Type type, MediaType mediaType) {
        Class<Object> raw = (Class<Object>) entity.getClass();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try {
            providers
                    .orElseThrow()
                    .getMessageBodyWriter(raw, type, annotations, mediaType)
                    .writeTo(entity, raw, type, annotations, mediaType, new MultivaluedHashMap<>(), body);
        } catch (IOException unwritable) {
            throw new IllegalStateException(unwritable);
        }
        return Bytes.of(body.toByteArray());
    }
}
