// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

import io.idempotent.spi.Fingerprint;

/**
 * Recognizes a retry whose first request was stored before the application changed its {@code @RequestComparison}. The
 * change may have added a compared header or cookie, or ignored body fields. The retry is compared under the earlier
 * rules, because a 422 response would tell the client to send the request again with a new key, and so to pay twice.
 *
 * @param rules the current rules
 * @param current the request's fingerprint under the current rules
 * @param withAllFields computes the request's fingerprint including the body fields that the current rules ignore
 */
record EarlierRules(ComparisonRules rules, RequestFingerprint current, Reading withAllFields) {
    /** Reads the request body again to compute another fingerprint. */
    @FunctionalInterface
    interface Reading {
        Optional<RequestFingerprint> read() throws IOException;
    }

    boolean match(Fingerprint stored) throws IOException {
        List<HeaderOrCookie> compared = rules.compared();
        return current.matchesWithSubsetOf(compared, stored)
                || (!rules.ignoredBodyFields().isEmpty()
                        && withAllFields
                                .read()
                                .filter(whole -> whole.matchesWithSubsetOf(compared, stored))
                                .isPresent());
    }
}
