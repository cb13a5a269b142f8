// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import io.idempotent.spi.Acquisition;

/** Asks the store once for a key. A feature wraps the next source, and may ask again or correct the reply. */
public interface KeySource {
    Acquisition ask(KeyRequest request);
}
