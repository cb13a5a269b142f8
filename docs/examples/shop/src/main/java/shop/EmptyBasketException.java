// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

public class EmptyBasketException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public EmptyBasketException() {
        super("Your basket is empty.");
    }
}
