// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.util.List;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

/** The bean of {@code orders.xhtml}, which confirms an order and lists the customer's orders. */
@Named
@RequestScoped
public class OrdersPage {
    @Inject
    Orders orders;

    @Inject
    Customer customer;

    private List<CustomerOrder> all;

    /** Returns the URL of an order's confirmation. A customer who meant to order again learns there that it was a replay. */
    String locate(long order) {
        return "orders.xhtml?replay=" + !customer.hasJustOrdered() + "&confirmation=" + order;
    }

    /** Returns the outcome of an action that has an order. It redirects, so that a reload submits nothing. */
    String confirm(long order) {
        return locate(order) + "&faces-redirect=true";
    }

    public List<CustomerOrder> getAll() {
        if (all == null) {
            all = orders.findOf(customer.getId());
        }
        return all;
    }

    /** Returns null unless the order belongs to this customer, because anybody can edit a URL. */
    public CustomerOrder find(String id) {
        return getAll().stream()
                .filter(order -> order.getId().toString().equals(id))
                .findAny()
                .orElse(null);
    }
}
