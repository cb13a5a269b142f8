// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.lang.System.Logger.Level;

import io.idempotent.KeyReusedException;
import io.idempotent.OperationInProgressException;

/** Tells a customer why an order is not confirmed, and what to do. Technical details go only to the log. */
final class Messages {
    private static final System.Logger LOG = System.getLogger(Messages.class.getName());
    private static final String RETRY = "Not confirmed yet. Press the button again. That cannot order twice.";

    private Messages() {}

    static String describe(RuntimeException failure) {
        return switch (failure) {
            case InvalidOrderException _, OutOfStockException _ -> failure.getMessage();
            case KeyReusedException _ ->
                "This form was already submitted with other values, and that order stands."
                        + " Fill it in again to place a second order.";
            case OperationInProgressException _ -> RETRY;
            default -> {
                LOG.log(Level.ERROR, "An order has failed", failure);
                yield RETRY;
            }
        };
    }
}
