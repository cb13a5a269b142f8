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
 * The configured keys that encrypt and decrypt stored results.
 *
 * @param primary the id of the key that encrypts new results; empty if they are stored in clear text
 * @param secrets all keys that can decrypt, by id
 */
public record EncryptionKeys(Optional<String> primary, Map<String, Bytes> secrets) {
    public static final String SETTING = "idempotent.encryption.keys";
    public static final EncryptionKeys NONE = new EncryptionKeys(Optional.empty(), Map.of());

    /** Matches a valid key id. The ids of the keys that sign one-time tokens have the same syntax. */
    public static final Pattern ID = Pattern.compile("[A-Za-z0-9._-]{1,32}");

    /**
     * Returns a warning if the setting for the encryption keys is present but has no value. MicroProfile Config treats
     * a value with an undefined variable as missing, which would silently turn encryption off.
     */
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
