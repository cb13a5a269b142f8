// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A request with an idempotency key.
 *
 * @param key the key
 * @param principal whose key it is
 * @param fingerprint what must not change under the key
 * @param usableUntil until when the key may be used for the first time; checked by the clock of the node that runs it
 *     and, for durable operations, by the database's. Empty for keys that do not expire
 * @param retention how long an outcome must be retained at least: longer than any node could accept the key; zero if
 *     the operation alone decides
 * @param earlier the request's fingerprints under earlier rules
 * @deprecated not for applications: this type connects the library's two jars
 */
@Deprecated(since = "1.1.0")
public record KeyedRequest(
        String key,
        String principal,
        Fingerprint fingerprint,
        Optional<Instant> usableUntil,
        Duration retention,
        EarlierFingerprints earlier) {

    /**
     * A request without earlier fingerprints.
     *
     * @param key the key
     * @param principal whose key it is
     * @param fingerprint what must not change under the key
     * @param usableUntil until when the key may be used for the first time
     * @param retention how long an outcome must be stored at least
     */
    public KeyedRequest(
            String key, String principal, Fingerprint fingerprint, Optional<Instant> usableUntil, Duration retention) {
        this(key, principal, fingerprint, usableUntil, retention, EarlierFingerprints.NONE);
    }

    /** Shows no value. */
    @Override
    public String toString() {
        return "KeyedRequest";
    }
}
