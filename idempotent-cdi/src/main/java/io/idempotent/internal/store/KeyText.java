// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store;

import java.util.Optional;

/** What a record holds in place of its key's text. Never an empty string, which some databases take for NULL. */
public final class KeyText {
    /** Under {@code idempotent.records.store-keys=false}. */
    public static final String NOT_STORED = "(not stored)";

    /** After an operator has erased it. */
    public static final String ERASED = "(erased)";

    private KeyText() {}

    /** The key, unless the record holds a placeholder. */
    public static Optional<String> of(String stored) {
        return stored.equals(NOT_STORED) || stored.equals(ERASED) ? Optional.empty() : Optional.of(stored);
    }
}
