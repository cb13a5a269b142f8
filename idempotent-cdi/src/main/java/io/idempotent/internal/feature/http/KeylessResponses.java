// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.http;

import java.lang.reflect.Type;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.idempotent.internal.bridge.AnswerFormat;
import io.idempotent.internal.bridge.ForwardingFormat;
import io.idempotent.internal.bridge.PendingAnswer;
import io.idempotent.spi.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Classifies the statuses of a call whose key header is optional and missing. They decide on its transaction as they
 * would with a key, but no response is stored.
 *
 * @param finalStatuses the error statuses that let the transaction commit, besides those of {@code replayStatuses}
 */
record KeylessResponses(AnswerFormat format, Set<Integer> finalStatuses) implements ForwardingFormat {
    /** With a key, 400 can mean "not done", but only so that a forged request cannot use that key up. */
    static final Set<Integer> IN_OWN_TRANSACTION = Set.of(400);

    /** No status rolls back the transaction of a Java caller, who would lose its own work. */
    static final Set<Integer> IN_CALLERS_TRANSACTION =
            IntStream.range(400, 600).boxed().collect(Collectors.toUnmodifiableSet());

    @Override
    public boolean covers(Type declared) {
        return true;
    }

    @Override
    public PendingAnswer.Kind kind(Object result, Set<Integer> replayStatuses) {
        PendingAnswer.Kind kind = format.kind(result, finalStatuses);
        return kind == PendingAnswer.Kind.LISTED ? kind : format.kind(result, replayStatuses);
    }

    @Override
    public Optional<Bytes> write(@Nullable Object result) {
        return Optional.empty();
    }
}
