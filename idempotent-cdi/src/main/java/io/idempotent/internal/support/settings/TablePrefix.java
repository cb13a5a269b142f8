// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.support.settings;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The text that precedes the names of the library's tables, indexes and constraints. An instance is always safe to use
 * in SQL without quotes, and fits every supported database. One length limit for all databases lets startup reject a
 * prefix before it has connected, and lets a test on an embedded database reject what production would.
 *
 * @param text the prefix; empty for the default names
 */
public record TablePrefix(String text) {
    public static final String SETTING = "idempotent.sql.table-prefix";

    /** The length of the longest identifier that all supported databases accept. */
    public static final int LONGEST_NAME = 63;

    /** What is left of {@link #LONGEST_NAME} beside the longest default name, which has 23 characters. */
    private static final int MAX_LENGTH = 40;

    /** Describes a valid prefix, as the end of an error message. */
    public static final String RULE =
            "must begin with a letter, and have at most " + MAX_LENGTH + " ASCII letters, digits or underscores";

    private static final Pattern VALID = Pattern.compile("(?:[A-Za-z][A-Za-z0-9_]{0," + (MAX_LENGTH - 1) + "})?");

    public static final TablePrefix NONE = new TablePrefix("");

    public TablePrefix {
        if (!isValid(text)) {
            throw new IllegalArgumentException("A table prefix " + RULE);
        }
    }

    /**
     * Returns the prefix that a user has entered, or empty if it is invalid. The result is in lower case, like the
     * default names, because some databases distinguish the case of unquoted table names and others do not.
     */
    public static Optional<TablePrefix> parse(String text) {
        return isValid(text) ? Optional.of(new TablePrefix(text.toLowerCase(Locale.ROOT))) : Optional.empty();
    }

    public static boolean isValid(String text) {
        return VALID.matcher(text).matches();
    }

    public boolean isEmpty() {
        return text.isEmpty();
    }

    /** Returns the beginning of the application's Redis keys: the key prefix, and then this prefix if there is one. */
    public String appendTo(String redisKeyPrefix) {
        return isEmpty() ? redisKeyPrefix : redisKeyPrefix + text + ":";
    }
}
