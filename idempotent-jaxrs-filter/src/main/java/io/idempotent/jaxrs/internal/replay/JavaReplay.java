// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import jakarta.ws.rs.core.Response;

import io.idempotent.internal.bridge.Requester;
import io.idempotent.jaxrs.internal.platform.Quarkus;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.ResultCodec;
import org.jspecify.annotations.Nullable;

/** Replays a stored response to Java code that calls a resource method directly. No provider runs for such a call. */
final class JavaReplay {
    private JavaReplay() {}

    static boolean isResponse(Type declared) {
        return (declared instanceof Class<?> type && Response.class.isAssignableFrom(type))
                || Quarkus.isRestResponse(declared);
    }

    /** Returns what the method has returned, as a response or an entity, or empty if the record cannot tell that. */
    static Optional<Supplier<@Nullable Object>> read(Bytes content, Type declared, Requester requester) {
        Optional<StoredResponse> stored = BoundResponse.read(content)
                .flatMap(BoundResponse::forJavaCaller)
                .or(() -> StoredResponse.read(content)
                        .filter(response -> response.earlierCaller().isEmpty()))
                .flatMap(response ->
                        requester == Requester.ANOTHER_CALLER ? forAnotherCaller(response) : Optional.of(response));
        return stored.flatMap(response -> isResponse(declared)
                ? Optional.of(() -> Quarkus.declaredResponse(Replay.withoutRequest(response), declared))
                : readEntity(response, declared));
    }

    /** A draft is what the method has returned, and a shared operation gives that to other Java callers, too. */
    private static Optional<StoredResponse> forAnotherCaller(StoredResponse response) {
        if (response.isOnlyStatus()) {
            return Optional.of(StoredResponse.withoutBody(response.status(), null, List.of()));
        }
        return Optional.of(response).filter(any -> !response.isFinished() || response.isFor(Audience.SHARERS));
    }

    /** Only a body that no provider has seen is the method's result, and only if deserializing it loses nothing. */
    private static Optional<Supplier<@Nullable Object>> readEntity(StoredResponse response, Type declared) {
        if (response.isOnlyStatus()) {
            boolean isPrimitive = declared instanceof Class<?> type && type.isPrimitive();
            return isPrimitive || response.status() >= 300 ? Optional.empty() : Optional.of(() -> null);
        }
        if (response.isFinished()) {
            return Optional.empty();
        }
        Optional<Object> entity = response.entity() == StoredResponse.Entity.OBJECT
                ? readJson(response.body(), declared)
                : Optional.of(Replay.body(response)).filter(body -> body.getClass() == declared);
        return entity.map(result -> () -> result);
    }

    private static Optional<Object> readJson(Bytes body, Type declared) {
        try {
            ResultCodec json = EntityRestorer.Values.JSON;
            return Optional.of(json.read(body.toArray(), declared))
                    .filter(result -> JsonOrder.areEqualInAnyOrder(Bytes.of(json.write(result, declared)), body));
        } catch (RuntimeException | LinkageError unreadable) {
            return Optional.empty();
        }
    }
}
