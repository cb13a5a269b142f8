// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.io.Serializable;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.context.SessionScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

import io.idempotent.Idempotent;
import io.idempotent.IdempotentForm;
import io.idempotent.KeyReusedException;
import io.idempotent.Recovery;

/** The bean behind the pages of {@link OldPage}. It uses only the API of 1.6.0. */
@Named("shop")
@RequestScoped
public class OldShop {
    @Inject
    IdempotentForm form;

    @Inject
    Customer customer;

    public void order(String article) {
        try {
            customer.order(form.submittedId(), article);
        } catch (KeyReusedException changed) {
            form.renew();
        }
    }

    public void orderAndRenew() {
        order("tea");
        form.renew();
    }

    public String orderAndGoTo(String outcome) {
        order("tea");
        return outcome;
    }

    public String orderBasket() {
        customer.takeBasket(form.submittedId());
        return "orders?faces-redirect=true";
    }

    /** Counts the articles that one customer has chosen and ordered. */
    @Named("customer")
    @SessionScoped
    public static class Customer implements Serializable {
        private static final long serialVersionUID = 1;

        private final AtomicInteger basket = new AtomicInteger();
        private final AtomicInteger ordered = new AtomicInteger();

        @Idempotent(key = "#{formId}", payload = "#{article}", recovery = Recovery.RETRY)
        public void order(String formId, String article) {
            ordered.incrementAndGet();
        }

        @Idempotent(key = "#{formId}", recovery = Recovery.RETRY)
        public void takeBasket(String formId) {
            ordered.addAndGet(basket.getAndSet(0));
        }

        public void addToBasket() {
            basket.incrementAndGet();
        }

        public int getOrdered() {
            return ordered.get();
        }
    }
}
