// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.time.Duration;
import java.util.Optional;

/**
 * Describes to a client why its request was rejected. It contains no key, no token and no part of the request.
 *
 * @param operation the name of the operation that rejected the request
 * @param code the stable name of the reason, such as {@code key-reused}
 * @param status the HTTP status
 * @param title the reason in a few words
 * @param detail an explanation of what the client can do
 * @param retryAfter how long to wait before a retry with the same key; empty if a retry does not help
 */
public record Rejection(
        String operation, String code, int status, String title, String detail, Optional<Duration> retryAfter) {}
