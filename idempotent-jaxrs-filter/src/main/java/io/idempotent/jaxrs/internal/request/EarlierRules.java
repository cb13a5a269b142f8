// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;

import io.idempotent.spi.Bytes;
import io.idempotent.spi.Fingerprint;

/**
 * Recognizes a retry whose first request was stored before the application changed its {@code @RequestComparison}. The
 * change may have added a compared header or cookie, or ignored body fields, so the retry's fingerprint differs from
 * the stored one. This class therefore also compares under the earlier rules. Otherwise the retry would get a 422, the
 * client would send it again with a new key, and the method would run twice.
 *
 * <p>Under each set of rules, including the current one, the record's body may also be another spelling of the same
 * values. The record of a short body has those values in its first fingerprint, and that of a large or marked body in
 * its second one.
 *
 * @param rules the current rules
 * @param current the request's fingerprint under the current rules
 * @param content reads the body under the current rules
 */
record EarlierRules(ComparisonRules rules, RequestFingerprint current, SpooledBody body, RequestContent content) {

    boolean match(Predicate<Fingerprint> isStored, Predicate<Fingerprint> isByValue) throws IOException {
        return current.matchesWithSubsetOf(rules.compared(), isStored)
                || matchesByValue(content, isStored, isByValue)
                || (!rules.ignoredBodyFields().isEmpty() && matchesWithAllFields(isStored, isByValue));
    }

    private boolean matchesWithAllFields(Predicate<Fingerprint> isStored, Predicate<Fingerprint> isByValue)
            throws IOException {
        RequestContent all = content.withAllFields();
        return matchesWithBody(all.digest(body).map(BodyDigest::hash), isStored)
                || matchesByValue(all, isStored, isByValue);
    }

    private boolean matchesByValue(
            RequestContent reading, Predicate<Fingerprint> isStored, Predicate<Fingerprint> isByValue)
            throws IOException {
        return matchesWithBody(reading.wholeValues(body), isStored)
                || matchesWithBody(reading.condensedValues(body), isByValue);
    }

    private boolean matchesWithBody(Optional<Bytes> hash, Predicate<Fingerprint> isStored) {
        return hash.isPresent() && current.withBody(hash.get()).matchesWithSubsetOf(rules.compared(), isStored);
    }
}
