// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.settings;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;

import io.idempotent.spi.Bytes;
import org.eclipse.microprofile.config.Config;

/**
 * The keys that encrypt stored outcomes.
 *
 * @param primary the id of the key that encrypts; empty if new outcomes are stored in clear text
 * @param secrets all keys that decrypt, by their ids
 */
public record EncryptionKeys(Optional<String> primary, Map<String, Bytes> secrets) {
    public static final String SETTING = "idempotent.encryption.keys";
    public static final EncryptionKeys NONE = new EncryptionKeys(Optional.empty(), Map.of());

    /** The keys that sign tokens have such ids, too. */
    public static final Pattern ID = Pattern.compile("[A-Za-z0-9._-]{1,32}");

    /** MicroProfile Config takes a value with an undefined variable for none, which turns encryption off. */
    public static Optional<Problem> warning(Config config) {
        boolean isEmpty = ByteOrderMarks.value(config, SETTING)
                        .filter(value -> !value.isBlank())
                        .isEmpty()
                && StreamSupport.stream(config.getPropertyNames().spliterator(), false)
                        .map(ByteOrderMarks::without)
                        .anyMatch(SETTING::equals);
        return isEmpty
                ? Optional.of(new Problem(
                        Message.EMPTY_ENCRYPTION_KEYS,
                        SETTING,
                        "is empty or names an undefined variable, so results are stored in clear text."
                                + " Give it a key, or the value none"))
                : Optional.empty();
    }
}
