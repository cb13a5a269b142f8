// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.time.Duration;
import java.util.OptionalInt;
import java.util.stream.Stream;

import io.idempotent.AlreadySucceededException;
import io.idempotent.DocumentNumbersUnavailableException;
import io.idempotent.IdempotencyException;
import io.idempotent.InDoubtException;
import io.idempotent.KeyInvalidException;
import io.idempotent.KeyMissingException;
import io.idempotent.KeyReusedException;
import io.idempotent.OperationInProgressException;
import io.idempotent.Refusal;
import io.idempotent.ResultNotStorableException;
import io.idempotent.StoreUnavailableException;
import io.idempotent.TransactionLostException;

/** One of each exception, made of words that must not reach an HTTP caller. */
public final class Samples {
    public static final String SECRET = "internal-secret";

    /** As the stand-in for what a serialiser threw has it. */
    public static final String SERIALISER = "org.example.SerialiserException, whose message is left out";

    private Samples() {}

    public static Stream<IdempotencyException> all() {
        Duration delay = Duration.ofMillis(1001);
        return Stream.of(
                new OperationInProgressException(SECRET, delay),
                new InDoubtException(SECRET, OptionalInt.empty()),
                new AlreadySucceededException(SECRET),
                new KeyReusedException(SECRET),
                IdempotencyException.of(Refusal.TOKEN_EXPIRED, SECRET, SECRET, null),
                IdempotencyException.of(Refusal.ANONYMOUS, SECRET, SECRET, null),
                new KeyMissingException(SECRET, SECRET, SECRET),
                new KeyInvalidException(Refusal.KEY_INVALID, SECRET, SECRET, SECRET),
                IdempotencyException.of(Refusal.FAILED, SECRET),
                IdempotencyException.of(Refusal.ANSWER_GONE, SECRET),
                IdempotencyException.of(Refusal.LEASE_LOST, SECRET),
                new TransactionLostException(SECRET),
                new DocumentNumbersUnavailableException(new IllegalStateException(SECRET)),
                new StoreUnavailableException(SECRET, delay, new IllegalStateException(SECRET)),
                new ResultNotStorableException(SECRET, SECRET, new IllegalStateException(SERIALISER)),
                IdempotencyException.of(Refusal.INVALID_OPERATION, SECRET, SECRET, null));
    }

    /** That of its class, or of its rejection if it has no class of its own but a deprecated one. */
    public static String name(IdempotencyException exception) {
        return exception.getClass().isAnnotationPresent(Deprecated.class) || exception instanceof KeyInvalidException
                ? exception.refusal().name()
                : exception.getClass().getSimpleName();
    }

    static IdempotencyException named(String name) {
        return all().filter(exception -> name(exception).equals(name))
                .findFirst()
                .orElseGet(() -> IdempotencyException.of(Refusal.valueOf(name), SECRET));
    }
}
