// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import io.idempotent.spi.Bytes;

/** The hash of a body that goes into the first fingerprint of its request. */
sealed interface BodyDigest {
    Bytes hash();

    /** The hash of the whole canonical string of JSON or a form. */
    record OfValues(Bytes hash) implements BodyDigest {}

    /** The hash of the decompressed bytes. The body may still have values, for example if it is large. */
    record OfBytes(Bytes hash) implements BodyDigest {}
}
