// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Reads the key and the caller of an HTTP request, and computes its fingerprint: a hash that shows whether a retry is
 * the same request.
 *
 * <p>{@code RequestReader} is the entry point. It parses the key with {@code KeyHeader}, and lets {@code RequestBody}
 * buffer the body in a {@code SpooledBody}. {@code RequestContent} reduces the body to a digest that does not depend on
 * its encoding; {@code JsonValues} and {@code FormFields} write the values in a {@code CanonicalForm}.
 * {@code RequestFingerprint} combines that digest with the URL and with the headers and cookies from
 * {@code ComparisonRules}. If a stored fingerprint differs, {@code OlderFingerprints} tries the other spellings, the
 * earlier rules and the earlier format.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.jaxrs.internal.request;

import org.jspecify.annotations.NullMarked;
