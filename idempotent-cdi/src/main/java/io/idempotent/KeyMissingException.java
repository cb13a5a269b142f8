// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

/**
 * A part of the key is null, blank or cannot be read from the arguments. The method did not run.
 *
 * <p>Its {@link #refusal()} is {@link Refusal#KEY_MISSING}.
 */
public final class KeyMissingException extends KeyInvalidException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param operation the operation's name
     * @param part the key part, as it is written in the program
     * @param why what is wrong with its value, without the value
     */
    public KeyMissingException(String operation, String part, String why) {
        super(Refusal.KEY_MISSING, operation, part, why);
    }
}
