// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ejb;

import jakarta.ejb.Remove;
import jakarta.ejb.Stateful;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;

/** Has state that no rollback restores. */
@Stateful
public class Basket {
    private boolean isEmpty;

    public void empty(String order, Step step) throws Exception {
        if (!isEmpty) {
            step.run(order);
        }
        isEmpty = true;
    }

    @Remove
    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public void checkOut(String order, Step step) throws Exception {
        step.run(order);
    }
}
