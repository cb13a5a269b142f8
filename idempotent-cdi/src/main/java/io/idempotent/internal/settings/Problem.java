// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.settings;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import org.jspecify.annotations.Nullable;

/**
 * Something that a program or its configuration gets wrong.
 *
 * @param message its entry in the catalogue
 * @param place where it is
 * @param text what is wrong and how to fix it
 */
public record Problem(Message message, String place, String text) {

    private static final int DEEPEST_CAUSE = 20;

    /** How problems name a method. */
    public static String place(Method method) {
        return method.getDeclaringClass().getName() + "#" + method.getName()
                + Arrays.stream(method.getParameterTypes())
                        .map(Class::getSimpleName)
                        .collect(Collectors.joining(", ", "(", ")"));
    }

    /** A failure and its causes, the outermost first. Causes can go in a circle, so there is a limit. */
    public static Stream<Throwable> causes(@Nullable Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(DEEPEST_CAUSE);
    }

    /** The innermost cause of a failure, which tells most of a problem. */
    public static Throwable rootCause(Throwable failure) {
        return causes(failure).reduce(failure, (outer, inner) -> inner);
    }

    /** Returns the number of the message. */
    public String id() {
        return message.number();
    }

    /** Rejects a call that only now shows what is wrong. */
    public IdempotencyException refusal(String operation) {
        return IdempotencyException.of(Refusal.INVALID_OPERATION, operation, toString(), null);
    }

    @Override
    public String toString() {
        return "IDEMPOTENT-" + id() + " " + place + ": " + text;
    }
}
