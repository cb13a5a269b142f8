// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.ejb.Asynchronous;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;

/** Charges an order through an asynchronous EJB call. */
@Stateless
public class BillingEjb {
    @Inject
    Billing billing;

    @Asynchronous
    public void charge(String order) {
        billing.charge(order);
    }
}
