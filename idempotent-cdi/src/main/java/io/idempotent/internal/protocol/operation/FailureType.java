// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.operation;

/** Classifies an exception by the rules that its operation declares. */
public enum FailureType {
    /** The exception is listed in {@code replayOn}, so it is stored and replayed to duplicates. */
    REPLAYED,
    /**
     * The exception is listed in {@code replayOn}, but a timeout caused it, so nobody knows whether the method's
     * work took effect.
     */
    REPLAYED_TIMEOUT,
    /**
     * The exception is listed in {@code dontRollbackOn}, or is an application exception without rollback.
     */
    MEANT_TO_COMMIT,
    /** The exception is checked, and is neither listed in {@code replayOn} nor declared to commit. */
    CHECKED,
    UNCHECKED;

    public boolean isReplayed() {
        return this == REPLAYED || this == REPLAYED_TIMEOUT;
    }

    /**
     * Returns whether the application has declared neither that this exception is replayed nor that it commits. A
     * commit after such an exception may be unintended. This includes unchecked exceptions, because the code that
     * owns the transaction can catch them and commit.
     */
    public boolean isUndeclared() {
        return !isReplayed() && this != MEANT_TO_COMMIT;
    }
}
