// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

/**
 * The database cannot issue a document number now. Retrying is safe, but may skip a number.
 *
 * <p>Its {@link #refusal()} is {@link Refusal#UNAVAILABLE}.
 */
public final class DocumentNumbersUnavailableException extends IdempotencyException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param cause what the database reported
     */
    public DocumentNumbersUnavailableException(Throwable cause) {
        super(Refusal.UNAVAILABLE, "document numbers", "the database cannot issue a number now; retry later.", cause);
    }
}
