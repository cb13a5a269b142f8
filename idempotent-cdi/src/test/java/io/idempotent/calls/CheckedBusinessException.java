// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls;

/** A business exception, checked: a transaction that it leaves commits. */
public class CheckedBusinessException extends Exception {
    private static final long serialVersionUID = 1L;

    public CheckedBusinessException(String message) {
        super(message);
    }
}
