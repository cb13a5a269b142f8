// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.util.OptionalLong;

/**
 * Identifies a record that an attempt has acquired. The library passes it to every later call of the store, which
 * checks that the attempt still owns the record.
 *
 * @param digest identifies the record
 * @param fingerprint the hash of the call's payload or request
 * @param owner the id of the attempt that acquired the record
 * @param fence the fencing token, which only increases for this digest; empty for volatile stores
 */
public record Hold(Digest digest, Fingerprint fingerprint, Owner owner, OptionalLong fence) {}
