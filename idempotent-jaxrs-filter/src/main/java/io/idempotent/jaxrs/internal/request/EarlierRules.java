// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

import io.idempotent.spi.Fingerprint;

/**
 * Recognizes a retry whose first request was stored before the application changed its {@code @RequestComparison}. The
 * change may have added a compared header or cookie, or ignored body fields, so the retry's fingerprint differs from
 * the stored one. This class therefore also compares under the earlier rules. Otherwise the retry would get a 422, the
 * client would send it again with a new key, and the method would run twice.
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
