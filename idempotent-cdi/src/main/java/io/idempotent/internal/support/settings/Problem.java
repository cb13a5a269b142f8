// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import org.jspecify.annotations.Nullable;

/**
 * A mistake in the application or its configuration, which is reported as a numbered warning or error.
 *
 * @param message the entry in the message catalogue, which has the number and the severity
 * @param place where the mistake is, for example a method, an operation or a setting
 * @param text what is wrong and how to fix it
 */
public record Problem(Message message, String place, String text) {

    /** The sentence that follows a remedy that changes an operation's name, key, payload or store. */
    public static final String HIDES_RECORDS =
            ". A retry may then not match its earlier record, so deploy that change when no retry is pending";

    private static final int DEEPEST_CAUSE = 20;
    private static final Pattern CONTROL_CHARACTERS = Pattern.compile("[\\p{Cc}\\u2028\\u2029]+");

    /** Formats a method as the place of a problem, for example {@code com.acme.Orders#pay(String)}. */
    public static String place(Method method) {
        return method.getDeclaringClass().getName() + "#" + method.getName()
                + Arrays.stream(method.getParameterTypes())
                        .map(Class::getSimpleName)
                        .collect(Collectors.joining(", ", "(", ")"));
    }

    /** Returns the failure and its causes, outermost first. The length is limited, because causes can form a cycle. */
    public static Stream<Throwable> causes(@Nullable Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(DEEPEST_CAUSE);
    }

    /** Returns the innermost cause of the failure, which usually describes the problem best. */
    public static Throwable rootCause(Throwable failure) {
        return causes(failure).reduce(failure, (outer, inner) -> inner);
    }

    /** Replaces line breaks and other control characters with spaces, so that a text cannot forge an entry of the log. */
    public static String oneLine(String text) {
        return CONTROL_CHARACTERS.matcher(text).replaceAll(" ");
    }

    /** Returns the remedy that suppresses a message, for a text that says when that is safe. */
    public static String suppressing(String subject, Message message) {
        return "add " + subject + ":" + message.number() + " to idempotent.suppress-checks";
    }

    /** Returns the number of the message. */
    public String id() {
        return message.number();
    }

    /** Returns the exception that rejects a call, for a problem that is detected at call time and not at deployment. */
    public IdempotencyException refusal(String operation) {
        return IdempotencyException.of(Refusal.INVALID_OPERATION, operation, toString(), null);
    }

    @Override
    public String toString() {
        String see = text.endsWith(".") ? " See " : ". See ";
        String link = message.page().map(page -> see + page).orElse("");
        return oneLine(message.id() + " " + place + ": " + text + link);
    }
}
