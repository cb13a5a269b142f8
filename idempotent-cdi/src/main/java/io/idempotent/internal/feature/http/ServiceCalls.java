// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.http;

import java.util.Optional;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.internal.bridge.RequestKey;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.operation.Call.Payload;
import io.idempotent.internal.protocol.operation.KeyUse;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.types.GeneratedIds;
import io.idempotent.spi.Fingerprint;
import org.jspecify.annotations.Nullable;

/** Adapts the call of a service method to the request whose key it takes. */
public final class ServiceCalls {
    private ServiceCalls() {}

    /** Returns a call that counts as a retry if its request or its arguments are equal. */
    public static Call of(Call call, RequestKey request, @Nullable Object[] arguments) {
        Call compared = request.fingerprint()
                .filter(_ -> !call.definition().isPayloadDeclared())
                .map(ofRequest -> comparedBy(ofRequest, call))
                .orElse(call);
        return request.hasResult() && mayAssignIds(call.operation())
                ? unlessIdIsMissing(compared, arguments)
                : compared;
    }

    /** The request takes the place of the fingerprint by name, which a record without a request may still have. */
    static Call comparedBy(Fingerprint request, Call call) {
        Payload arguments = call.payload();
        return call.with(new Payload(
                arguments.fingerprint(),
                Optional.of(request),
                arguments.byName().stream().toList(),
                arguments.earlier()));
    }

    private static boolean mayAssignIds(Operation operation) {
        return operation.outcomes().returnsNothing()
                && !operation.warnings().isSuppressed(Message.GENERATED_ID_NOT_REPLAYED);
    }

    /** A replay persists nothing, so the resource would respond with an entity that has no id. */
    private static Call unlessIdIsMissing(Call call, @Nullable Object[] arguments) {
        KeyUse use = call.source().keyUse();
        Runnable onReplay = () -> {
            if (GeneratedIds.isAnyUnset(arguments)) {
                reject(call.operation());
            }
            use.onReplay().run();
        };
        return call.by(call.caller(), new KeyUse(use.ofRequest(), onReplay));
    }

    private static void reject(Operation operation) {
        operation
                .warnings()
                .once(
                        Message.GENERATED_ID_NOT_REPLAYED,
                        "a retry gets answer-gone, because the method is void, and a replay gives its argument no generated id."
                                + " Return the id or the entity, and let the resource use that result. Suppress this check if"
                                + " no response shows an id that the method assigns");
        throw IdempotencyException.of(Refusal.ANSWER_GONE, operation.name());
    }
}
