// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

@ApplicationScoped
public class Orders {
    @PersistenceContext
    @SuppressWarnings("NullAway.Init") // The server sets the field.
    EntityManager entities;

    @Transactional
    @Idempotent(name = "place-order", key = "#{order}", payload = "#{cents}", retention = "3650d")
    public void place(String order, long cents) {
        entities.persist(new PurchaseOrder(order, cents));
    }

    public PurchaseOrder get(String order) {
        PurchaseOrder found = entities.find(PurchaseOrder.class, order);
        // Some databases ignore case, but keys do not. Another spelling of the number would be charged separately.
        if (found == null || !found.number().equals(order)) {
            throw new RejectedException(404, "There is no such order. Check its number, or place it first.");
        }
        return found;
    }
}
