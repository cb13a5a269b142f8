// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

/**
 * A part of the key or payload cannot be used: it is null, blank or cannot be read ({@link Refusal#KEY_MISSING}), or it
 * is too long or malformed ({@link Refusal#KEY_INVALID}). Nothing ran and nothing was recorded.
 *
 * <p>If two calls got one key by accident, the second would get the first one's result. So a key is also rejected if it
 * has a {@code double} from 2^53 or a {@code float} from 2^24, because neighbouring ids round to the same number. The
 * same holds for an unset protobuf field that is not declared {@code optional}, and for a subclass of the declared
 * type, because {@code Paid("7")} and {@code Refunded("7")} would be one key.
 *
 * <p>A key that consists of {@code "null"}, {@code "undefined"} or the nil UUID is rejected, too. As one of several
 * parts, such a placeholder only logs IDEMPOTENT-181, and so does {@code 0}, because they can be valid ids.
 *
 * <p>A part of a payload or a content key can have 256 MiB as it is hashed, and 32 levels. A shared object counts each
 * time that it occurs. A part with cycles, such as a cart whose items refer back to it, can have 100,000 objects, where
 * each reference back counts as one. For a larger value, name the properties that identify it, or pass its hash.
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
