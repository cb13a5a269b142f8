// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The settings for requests with an idempotency key. Their names and defaults are listed in {@code docs/reference/settings.md}.
 *
 * @param keyHeader the header that carries keys and tokens
 * @param allowAnonymous whether unauthenticated callers share one scope of keys, instead of being rejected
 * @param problemBase the prefix of problem types; empty if the application serves them itself
 * @param maxBody the largest stored response, in bytes
 * @param maxRequestBody the largest request, in bytes
 * @param tokenKeys the secrets that sign one-time tokens, by their ids, starting with the secret for new tokens; empty
 *     if the library generates a secret
 * @param tokenLifetime how long a token can be used
 * @param tokensPerMinute how many tokens one caller can get per minute from one node
 * @param operatorsRole the role that may see and resolve records; empty if the operator console is disabled
 * @param quotedKeysOnly whether a key without quotes is rejected
 * @param tokenCallers how many callers the token rate limit tracks at once
 * @deprecated not for applications: this type connects the library's two jars, and exposes the token secret
 * @hidden
 */
@Deprecated(since = "1.1.0")
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the tag @hidden.
public record HttpSettings(
        String keyHeader,
        boolean allowAnonymous,
        Optional<String> problemBase,
        int maxBody,
        long maxRequestBody,
        Map<String, Bytes> tokenKeys,
        Duration tokenLifetime,
        int tokensPerMinute,
        Optional<String> operatorsRole,
        boolean quotedKeysOnly,
        int tokenCallers) {

    /** The default of {@link #tokenCallers}. */
    public static final int TOKEN_CALLERS = 10_000;

    /**
     * Creates settings that accept keys without quotes and track {@link #TOKEN_CALLERS} callers.
     *
     * @param keyHeader the header that carries keys and tokens
     * @param allowAnonymous whether unauthenticated callers share one scope of keys
     * @param problemBase the prefix of problem types
     * @param maxBody the largest stored response, in bytes
     * @param maxRequestBody the largest request, in bytes
     * @param tokenKeys the secrets that sign one-time tokens
     * @param tokenLifetime how long a token can be used
     * @param tokensPerMinute how many tokens one caller can get per minute from one node
     * @param operatorsRole the role that may see and resolve records
     */
    public HttpSettings(
            String keyHeader,
            boolean allowAnonymous,
            Optional<String> problemBase,
            int maxBody,
            long maxRequestBody,
            Map<String, Bytes> tokenKeys,
            Duration tokenLifetime,
            int tokensPerMinute,
            Optional<String> operatorsRole) {
        this(
                keyHeader,
                allowAnonymous,
                problemBase,
                maxBody,
                maxRequestBody,
                tokenKeys,
                tokenLifetime,
                tokensPerMinute,
                operatorsRole,
                false,
                TOKEN_CALLERS);
    }

    /** Returns only the class name, so that the token secrets cannot reach a log. */
    @Override
    public String toString() {
        return "HttpSettings";
    }
}
