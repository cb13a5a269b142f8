// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox.internal;

import java.util.Optional;

import io.idempotent.internal.support.types.UnusableValueException;
import io.idempotent.internal.value.outcome.Results;
import io.idempotent.internal.value.result.CheckedResults;
import io.idempotent.outbox.MessageName;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.ResultCodec;

/** Names the messages of one class, and turns them into bytes and back. Thread-safe. */
record MessageType(Class<?> type, String name, Results format) {
    /** A node holds up to three messages in memory for each of its threads. */
    private static final int MAX_BYTES = 1 << 20;

    static MessageType of(Class<?> type, ResultCodec codec) {
        String name = Optional.ofNullable(type.getAnnotation(MessageName.class))
                .map(MessageName::value)
                .orElseGet(type::getName);
        return new MessageType(type, name, CheckedResults.of(codec, type, MAX_BYTES));
    }

    /** Serializes a message, and rejects it if its handler would get anything else than what the caller has added. */
    Bytes write(Object message) {
        byte[] content;
        try {
            content = format.write(message, /* reachesClient= */ false).content();
        } catch (UnusableValueException.TooLarge _) {
            throw tooLarge();
        } catch (RuntimeException unfit) {
            String reason = unfit instanceof UnusableValueException
                    ? unfit.getMessage()
                    : unfit.getClass().getName();
            throw rejection("cannot be stored and read back (" + reason + "). Add a record of plain values instead");
        }
        if (content.length > MAX_BYTES) {
            throw tooLarge();
        }
        return Bytes.of(content);
    }

    Object read(Bytes content) {
        return format.read(content.toArray(), type);
    }

    private IllegalArgumentException tooLarge() {
        return rejection("has more than 1 MiB. Store its data in a table of your own, and add a message with its id");
    }

    private IllegalArgumentException rejection(String reason) {
        return new IllegalArgumentException("A message of " + type.getName() + " " + reason);
    }
}
