// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;
import java.util.TreeSet;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.WhenInProgress;

/** Places the orders of the forms. Each result has the order's id. */
@ApplicationScoped
public class Orders {
    private static final BigDecimal STOCK = BigDecimal.valueOf(100);

    public record Form(String article, BigDecimal amount) {}

    public record Receipt(long order, Basket.Snapshot basket) {}

    @PersistenceContext
    EntityManager entities;

    /** The key is the id of a form that the server has rendered. */
    @Transactional
    @Idempotent(
            name = "submit-order",
            key = "#{formId}",
            payload = "#{form}",
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = "20s")
    public long place(String formId, Form form) {
        return book(form);
    }

    /** The article is a part of the key, so that the rows of a list can share a form. */
    @Transactional
    @Idempotent(
            name = "order-row",
            key = {"#{formId}", "#{article}"},
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = "20s")
    public long placeRow(String formId, String article) {
        return book(new Form(article, BigDecimal.ONE));
    }

    /** There is no payload, because every resubmission needs the receipt, even with an empty or changed basket. */
    @Transactional
    @Idempotent(
            name = "place-basket",
            key = "#{basket.id}",
            payload = {},
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = "20s")
    public Receipt placeBasket(Basket.Snapshot basket, String address) {
        if (basket.quantities().isEmpty()) {
            throw new EmptyBasketException();
        }
        String articles = String.join(", ", new TreeSet<>(basket.quantities().keySet()));
        int total = basket.quantities().values().stream().reduce(0, Integer::sum);
        long order = book(new Form(articles, BigDecimal.valueOf(total)));
        entities.find(Booking.class, order).setAddress(address);
        return new Receipt(order, basket);
    }

    /** The key is the customer and the form's content, for five seconds. */
    @Transactional
    @Idempotent(
            name = "quick-order",
            key = "#{content(form)}",
            includePrincipal = true,
            retention = "5s",
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = "20s")
    public long placeQuickOrder(Form form) {
        return book(form);
    }

    /** Writes the order in the caller's transaction. */
    public long book(Form form) {
        if (form.amount().compareTo(STOCK) > 0) {
            throw new OutOfStockException();
        }
        Booking booking = new Booking(form.article(), form.amount());
        entities.persist(booking);
        entities.flush(); // A generated id may not exist before the flush.
        return booking.id;
    }
}
