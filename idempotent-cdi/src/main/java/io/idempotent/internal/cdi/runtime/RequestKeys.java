// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.runtime;

import java.util.Optional;
import java.util.function.Supplier;

import io.idempotent.IdempotencyException;
import io.idempotent.KeyType;
import io.idempotent.Refusal;
import io.idempotent.internal.bridge.RequestKey;
import io.idempotent.internal.bridge.RequestSender;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.protocol.operation.KeyUse;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.value.key.KeyTemplate.CallKey;

/**
 * Connects the calls of beans with the key of the JAX-RS request that makes them. Thread-safe.
 *
 * @param defaultHeader the header of the operations that name none
 */
record RequestKeys(Supplier<Optional<RequestSender>> sender, String defaultHeader) {

    /** Returns the key for a method that takes its caller's. It is empty if the method may run without one. */
    Optional<String> read(Operation operation) {
        boolean isOptional = operation.definition().type() == KeyType.OPTIONAL_HEADER;
        Optional<RequestKey> request = currentKey();
        if (request.isEmpty() && !isOptional) {
            throw IdempotencyException.of(
                    Refusal.INVALID_OPERATION,
                    operation.name(),
                    "its key comes with a JAX-RS request, but this thread serves none; the call was rejected before it"
                            + " ran. Set type = OPTIONAL_HEADER if such a call may run without deduplication, or take"
                            + " the key from the arguments.",
                    null);
        }
        return request.flatMap(key -> key.read(headerOf(operation.definition()), operation.name(), isOptional));
    }

    /** Connects a call with the current request, if its key is that of the request or has it as a part. */
    KeyUse findUse(Call call, CallKey key) {
        Definition definition = call.definition();
        if (definition.isLock() || definition.hasPeriod()) {
            return KeyUse.NONE;
        }
        RequestKey request = current();
        if (definition.takesCallersKey()) {
            return new KeyUse(Optional.of(request.uses()), request::markReplayed);
        }
        return request.isIn(defaultHeader, key::hasPart)
                ? new KeyUse(Optional.of(request.uses()), KeyUse.NONE.onReplay())
                : KeyUse.NONE;
    }

    /** Names the place of an operation's only key part, as a {@code KeyInvalidException} does. */
    String describeSource(Definition definition) {
        return definition.type().isFromArguments() ? "number 1" : RequestKey.PLACE + headerOf(definition);
    }

    RequestKey current() {
        return currentKey().orElse(RequestKey.NONE);
    }

    private Optional<RequestKey> currentKey() {
        return sender.get().map(RequestSender::key);
    }

    private String headerOf(Definition definition) {
        return definition.keyHeader().orElse(defaultHeader);
    }
}
