// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

/** Reports a payment that no retry can book. */
public class InvalidPaymentException extends RuntimeException {
    InvalidPaymentException(String message) {
        super(message);
    }
}
