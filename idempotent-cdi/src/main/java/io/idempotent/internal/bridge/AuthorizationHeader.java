// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.bridge;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** Reads the credential that names the caller of a request without a user. */
public final class AuthorizationHeader {
    public static final String NAME = "Authorization";

    private static final String BASIC = "Basic ";

    /** From this length on, a password is too long to guess, and can be the API key of one of many callers. */
    private static final int SHORTEST_API_KEY = 20;

    private AuthorizationHeader() {}

    /** Returns the part of the header's value that tells callers apart, or empty if that value is blank. */
    public static Optional<String> toCredential(String header) {
        return header.isBlank() ? Optional.empty() : Optional.of(withoutShortPassword(header));
    }

    /** A hash of the credential is stored, and the hash of a short password could be tested against guesses. */
    private static String withoutShortPassword(String header) {
        if (!header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return header;
        }
        try {
            byte[] decoded =
                    Base64.getDecoder().decode(header.substring(BASIC.length()).strip());
            String login = new String(decoded, StandardCharsets.ISO_8859_1);
            int colon = login.indexOf(':');
            // An API key can be sent as the password of an empty or fixed user, and is then all that names the caller.
            boolean mayBeApiKey = colon <= 0 || login.length() - colon > SHORTEST_API_KEY;
            return mayBeApiKey ? header : BASIC + login.substring(0, colon);
        } catch (IllegalArgumentException noBase64) {
            return header;
        }
    }
}
