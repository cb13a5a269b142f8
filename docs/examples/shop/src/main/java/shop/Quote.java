// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

/** The price of an order, and what the order costs the shop. Filters hide the cost from customers. */
public record Quote(int price, Integer cost) {
    Quote withoutCost() {
        return new Quote(price, null);
    }
}
