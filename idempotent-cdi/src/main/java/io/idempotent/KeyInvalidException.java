// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

/**
 * A part of the key or payload cannot be used: it is null, blank or cannot be read ({@link Refusal#KEY_MISSING}), or it
 * is too long or malformed ({@link Refusal#KEY_INVALID}). Nothing ran and nothing was recorded.
 */
public sealed class KeyInvalidException extends IdempotencyException permits KeyMissingException {
    private static final long serialVersionUID = 1L;

    private final String part;

    /**
     * Creates the exception.
     *
     * @param refusal {@link Refusal#KEY_MISSING} or {@link Refusal#KEY_INVALID}
     * @param operation the operation's name
     * @param part the part, as it is written in the program
     * @param why what is wrong with its value, without the value
     */
    public KeyInvalidException(Refusal refusal, String operation, String part, String why) {
        super(refusal, operation, "the part " + part + " " + why + "; the call was rejected before it ran.", null);
        this.part = part;
        takeSnapshot();
    }

    /**
     * Creates the exception for a part that is too long or malformed ({@link Refusal#KEY_INVALID}).
     *
     * @param operation the operation's name
     * @param part the part, as it is written in the program
     * @param why what is wrong with its value, without the value
     */
    public KeyInvalidException(String operation, String part, String why) {
        this(Refusal.KEY_INVALID, operation, part, why);
    }

    /**
     * Creates the exception for a part that is null or blank ({@link Refusal#KEY_MISSING}).
     *
     * @param operation the operation's name
     * @param part the part, as it is written in the program
     * @param why what is wrong with its value, without the value
     * @return a {@link KeyMissingException}
     */
    public static KeyInvalidException missing(String operation, String part, String why) {
        return new KeyMissingException(operation, part, why);
    }

    /**
     * Returns the part of the key or payload that cannot be used.
     *
     * @return the part as it is written in the program, never its value
     */
    public String part() {
        return part;
    }
}
