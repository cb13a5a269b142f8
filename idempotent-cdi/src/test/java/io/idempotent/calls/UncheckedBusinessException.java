// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls;

/** A business exception, unchecked: a transaction that it leaves rolls back. */
public class UncheckedBusinessException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UncheckedBusinessException(String message) {
        super(message);
    }
}
