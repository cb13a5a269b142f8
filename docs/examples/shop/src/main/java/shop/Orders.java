// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;
import java.util.List;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.WhenInProgress;

/** Places the orders of the forms. Each method returns the order's id. */
@ApplicationScoped
public class Orders {
    private static final BigDecimal STOCK = BigDecimal.valueOf(100);

    public record Form(String article, BigDecimal amount) {}

    @PersistenceContext
    EntityManager entities;

    @Inject
    Basket basket;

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

    /** The basket is no payload, because it is already empty when a resubmission arrives. */
    @Transactional
    @Idempotent(name = "order-basket", key = "#{formId}", whenInProgress = WhenInProgress.WAIT, waitLimit = "20s")
    public long placeBasket(String formId) {
        List<String> articles = basket.take();
        if (articles.isEmpty()) {
            throw new EmptyBasketException();
        }
        return book(new Form(String.join(", ", articles), BigDecimal.ONE));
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
