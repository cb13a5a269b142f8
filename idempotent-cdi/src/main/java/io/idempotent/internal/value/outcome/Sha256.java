// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.outcome;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Hashes a few short byte strings. */
final class Sha256 {
    private Sha256() {}

    static byte[] of(byte[]... parts) {
        try {
            MessageDigest function = MessageDigest.getInstance("SHA-256");
            for (byte[] part : parts) {
                function.update(part);
            }
            return function.digest();
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
