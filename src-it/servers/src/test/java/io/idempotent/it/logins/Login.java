// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.logins;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;

import io.idempotent.it.scenarios.logins.Account;
import io.idempotent.it.scenarios.logins.ApiKeyFilter;

/** A way for a user to authenticate. */
enum Login {
    BASIC,
    JWT,
    /** The application's {@link ApiKeyFilter} sets the {@code SecurityContext}. */
    OWN_FILTER,
    /** The server asks the provider for the token's user. */
    OPAQUE_TOKEN;

    /** Returns the headers that identify the user. A token is a new one each time. */
    Map<String, String> credentials(Account user, IdentityProvider provider) {
        return switch (this) {
            case BASIC -> basic(user, user.password());
            case JWT -> bearer(provider.signJwt(user));
            case OWN_FILTER -> Map.of(ApiKeyFilter.HEADER, user.password());
            case OPAQUE_TOKEN -> bearer(provider.issueOpaqueToken(user));
        };
    }

    /** Returns headers that fail to identify the user. */
    Map<String, String> invalidCredentials(Account user, IdentityProvider provider) {
        return switch (this) {
            case BASIC -> basic(user, "wrong");
            case JWT -> bearer(provider.signExpiredJwt(user));
            case OWN_FILTER -> Map.of(ApiKeyFilter.HEADER, "wrong");
            case OPAQUE_TOKEN -> bearer("revoked");
        };
    }

    static Map<String, String> bearer(String token) {
        return Map.of("Authorization", "Bearer " + token);
    }

    private static Map<String, String> basic(Account user, String password) {
        byte[] pair = (user.userName() + ":" + password).getBytes(StandardCharsets.UTF_8);
        return Map.of("Authorization", "Basic " + Base64.getEncoder().encodeToString(pair));
    }
}
