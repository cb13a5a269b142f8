// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.util.Objects;

/** The values of an order for one article. All forms and the API share these rules. */
public record OrderForm(String customer, String article, int amount) {
    /** Reads what the customer has typed, or throws an {@link InvalidOrderException}. */
    static OrderForm parse(String customer, String article, String amount) {
        String name = Objects.toString(article, "").strip();
        String digits = Objects.toString(amount, "").strip();
        if (name.isEmpty() || name.length() > 60) {
            throw new InvalidOrderException("Enter an article of up to 60 characters.");
        }
        if (!digits.matches("0*[1-9]\\d{0,5}")) {
            throw new InvalidOrderException("Enter the amount as a whole number from 1 to 999999.");
        }
        return new OrderForm(customer, name, Integer.parseInt(digits));
    }
}
