// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.store;

/** Reports that the database cannot hold further claims now, so that a transaction with fewer keys may succeed. */
public final class TooManyKeysException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    public TooManyKeysException(String message) {
        super(message);
    }
}
