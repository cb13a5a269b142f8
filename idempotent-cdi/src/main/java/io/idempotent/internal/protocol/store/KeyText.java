// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.store;

import java.util.Optional;
import java.util.regex.Pattern;

import io.idempotent.internal.value.outcome.KeySecret;

/**
 * Defines the placeholders that a record holds instead of its key's text. A placeholder is never an empty string, which
 * some databases treat as NULL.
 */
public final class KeyText {
    /** The placeholder that is stored if {@code idempotent.records.store-keys} is false. */
    public static final String NOT_STORED = "(not stored)";

    /** The placeholder that is stored after an operator has erased the key's text. */
    public static final String ERASED = "(erased)";

    private static final String HASHED = "(hashed) ";
    private static final Pattern WITH_HASH = Pattern.compile(Pattern.quote(HASHED) + "[0-9a-f]{24}");

    private KeyText() {}

    /** Returns the placeholder for a key that encrypts its record. Only somebody who has the key can search for it. */
    public static String hashed(String key) {
        return HASHED + KeySecret.searchHash(key);
    }

    public static boolean isHashed(String stored) {
        return WITH_HASH.matcher(stored).matches();
    }

    /** Returns the stored key text, or empty if the record holds a placeholder instead. */
    public static Optional<String> of(String stored) {
        boolean isPlaceholder = stored.equals(NOT_STORED) || stored.equals(ERASED) || isHashed(stored);
        return isPlaceholder ? Optional.empty() : Optional.of(stored);
    }
}
