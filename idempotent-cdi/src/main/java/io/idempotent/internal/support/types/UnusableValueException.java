// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.types;

/**
 * Thrown if a value cannot be used in a key or a payload, or cannot be replayed as a result. The message is the end of
 * a sentence, such as "is not a finite number"; the code that catches the exception adds the subject. The message never
 * contains the value.
 */
public sealed class UnusableValueException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception with the reason, worded as the end of a sentence about the value. */
    public UnusableValueException(String why) {
        super(why);
    }

    /** Words the reason for the object that has the value at a path of fields. The empty path is the object itself. */
    public static String aboutField(String path, String why) {
        return path.isEmpty() ? why : "has a value in the field '" + path + "' that " + why;
    }

    /** A result has more bytes than are stored, and may have no other fault. */
    public static final class TooLarge extends UnusableValueException {
        private static final long serialVersionUID = 1L;

        public TooLarge(int limit) {
            super("it has more bytes than idempotent.max-result allows (" + limit + "), which you can raise");
        }
    }

    /** No value of the class is usable, so the program is at fault, and not its input. */
    public static final class OfClass extends UnusableValueException {
        private static final long serialVersionUID = 1L;

        private final String field;
        private final String why;

        public OfClass(String why) {
            this("", why);
        }

        private OfClass(String field, String why) {
            super(aboutField(field, why));
            this.field = field;
            this.why = why;
        }

        /** Returns the exception for the object that has the unusable value in the named field. */
        public OfClass inField(String name) {
            return new OfClass(field.isEmpty() ? name : name + '.' + field, why);
        }
    }
}
