// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.io.IOException;
import java.util.Optional;

import jakarta.ws.rs.container.ContainerRequestContext;

import io.idempotent.spi.Bytes;
import io.idempotent.spi.Fingerprint;

/**
 * The fingerprints by which a request is compared with its retry.
 *
 * @param byValue present only if {@code current} depends on how the values of the body are written
 * @param earlier computes the fingerprints that the request has under other rules
 */
record RequestFingerprints(Fingerprint current, Optional<Fingerprint> byValue, EarlierRules earlier) {
    /**
     * Returns empty if the body exceeds the limit after decompression.
     *
     * @param tokenOperation the operation's name if the key is a token, and otherwise the empty string
     */
    static Optional<RequestFingerprints> compute(
            ContainerRequestContext request, String tokenOperation, ComparisonRules rules, SpooledBody body, long limit)
            throws IOException {
        RequestContent content = new RequestContent(request, limit, rules.ignoredBodyFields());
        BodyDigest digest = content.digest(body).orElse(null);
        if (digest == null) {
            return Optional.empty();
        }
        RequestFingerprint fingerprint = RequestFingerprint.of(request, tokenOperation, content, digest.hash());
        Optional<Bytes> values =
                digest instanceof BodyDigest.OfBytes ? content.condensedValues(body) : Optional.empty();
        return Optional.of(new RequestFingerprints(
                fingerprint.with(rules.compared()),
                values.map(hash -> fingerprint.withBody(hash).with(rules.compared())),
                new EarlierRules(rules, fingerprint, body, content)));
    }
}
