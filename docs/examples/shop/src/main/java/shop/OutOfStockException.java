// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

/** The shop rejects an order. The transaction rolls back, so the user can correct the form and submit it again. */
public class OutOfStockException extends RuntimeException {
    OutOfStockException() {
        super("Out of stock. Order a smaller amount.");
    }
}
