// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse.app;

import java.util.function.Supplier;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;

/** Makes calls in a transaction that the EJB container has begun. */
@Stateless
public class Facade {
    @Inject
    Stock stock;

    public String call(Supplier<String> booking) {
        return booking.get();
    }

    /** At REPEATABLE READ, the read begins the transaction's snapshot. */
    public String readAndCall(String article, Supplier<String> booking) {
        stock.readTotal(article);
        return booking.get();
    }
}
