// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.outcome;

/** Removes the application's data from the exceptions of a codec. */
final class CodecFailures {
    /** At most this many causes of a codec's failure are reported, because causes can form a cycle. */
    private static final int MAX_CAUSES = 10;

    private CodecFailures() {}

    /**
     * Copies a codec's exception and its causes without their messages, because a message could reveal the result's
     * data. The copy retains the class names and stack traces. Only the message of a {@code LinkageError} is retained,
     * because it names a missing class and no data.
     */
    static Throwable redacted(Throwable failure) {
        return redactChain(failure, MAX_CAUSES);
    }

    private static Throwable redactChain(Throwable failure, int most) {
        Throwable cause = failure.getCause();
        Throwable redacted = new IllegalStateException(
                failure instanceof LinkageError
                        ? failure.toString()
                        : failure.getClass().getName() + ", whose message is left out since it can quote the result",
                cause == null || most == 1 ? null : redactChain(cause, most - 1));
        redacted.setStackTrace(failure.getStackTrace());
        return redacted;
    }
}
