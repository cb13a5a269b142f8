// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** An order has no status of its own. The ledger shows whether it is paid. */
@Entity
@Table(name = "orders")
public class PurchaseOrder {
    @Id
    private String orderNo;

    private long cents;

    @SuppressWarnings("NullAway.Init") // JPA sets the fields.
    protected PurchaseOrder() {}

    PurchaseOrder(String orderNo, long cents) {
        this.orderNo = orderNo;
        this.cents = cents;
    }

    String number() {
        return orderNo;
    }

    long cents() {
        return cents;
    }
}
