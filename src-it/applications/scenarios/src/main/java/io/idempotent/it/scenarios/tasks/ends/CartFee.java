// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks.ends;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

import jakarta.persistence.Embeddable;

/** An element of a lazy collection, with a getter that reads static state and runs no query. */
@Embeddable
public class CartFee {
    private static final AtomicInteger TAX_PERCENT = new AtomicInteger(19);

    @SuppressWarnings("UnnecessaryLambda") // The test needs a function in a static field.
    private static final IntFunction<String> MONEY = amount -> amount + " cents";

    private int cents = 100;

    public int getTax() {
        return cents * TAX_PERCENT.get() / 100;
    }

    /** The function of this getter may run a query. */
    public String getText() {
        return MONEY.apply(cents);
    }
}
