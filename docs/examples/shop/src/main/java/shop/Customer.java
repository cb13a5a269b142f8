// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Reception;

/** The customer of the current request, whom {@link CustomerCookie} has recognized. */
@RequestScoped
public class Customer {
    private String id;
    private boolean hasJustOrdered;

    public String getId() {
        return id;
    }

    void setId(String id) {
        this.id = id;
    }

    void noticeOrder(@Observes(notifyObserver = Reception.IF_EXISTS) CustomerOrder order) {
        hasJustOrdered = true;
    }

    /** Returns whether this request has placed an order. A replay places none, because its method does not run. */
    boolean hasJustOrdered() {
        return hasJustOrdered;
    }
}
