// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

/**
 * The fingerprints that a request had under earlier rules: in an earlier release, or before its operation changed what it
 * compares. They are computed only after a mismatch, and are never stored.
 *
 * @deprecated not for applications: this type connects the library's two jars
 */
@Deprecated(since = "1.1.0")
@FunctionalInterface
public interface EarlierFingerprints {
    /** For a call whose fingerprint has always been computed the same way. */
    EarlierFingerprints NONE = stored -> Match.DIFFERENT;

    /**
     * Compares them with a stored fingerprint.
     *
     * @param stored the fingerprint of the key's record, which differs from the request's current one
     * @return whether the record belongs to this request
     */
    Match compare(Fingerprint stored);

    /** The result of a comparison. */
    enum Match {
        /** One of the earlier fingerprints is the stored one. */
        SAME,
        /** None of them is. */
        DIFFERENT,
        /** None of them is, but the format 1 fingerprint cannot be computed. */
        UNKNOWN
    }
}
