// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.WhenInProgress;

/** Places the orders of the forms. Each result has the order's id. */
@ApplicationScoped
public class Orders {
    private static final int STOCK = 100;

    public record Receipt(long order, Basket.Snapshot basket, String address) {
        boolean isFor(String contents, String address) {
            return describe(basket.quantities()).equals(contents) && this.address.equals(address);
        }
    }

    @PersistenceContext
    EntityManager entities;

    @Inject
    Ledger ledger;

    @Inject
    Event<CustomerOrder> placed;

    /** The key is the id of a form that the server has rendered. */
    @Transactional
    @Idempotent(
            name = "submit-order",
            key = "#{formId}",
            payload = "#{form}",
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = "20s")
    public long place(String formId, OrderForm form) {
        return book(form).getId();
    }

    /**
     * The article is a part of the key, so that the rows of a list can share a form.
     *
     * <p>Redirect to a confirmation afterwards. The page cannot stay and renew its id, because a row has no required
     * input to empty. If a row is processed only once, as by "Approve", its own id is the key instead.
     */
    @Transactional
    @Idempotent(
            name = "order-row",
            key = {"#{formId}", "#{article}"},
            payload = {},
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = "20s")
    public long placeRow(String formId, String article, String customer) {
        return book(new OrderForm(customer, article, 1)).getId();
    }

    /** There is no payload, because every resubmission needs the receipt, even with an empty or changed basket. */
    @Transactional
    @Idempotent(
            name = "place-basket",
            key = "#{basket.id}",
            payload = {},
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = "20s")
    public Receipt placeBasket(Basket.Snapshot basket, String customer, String address) {
        if (basket.quantities().isEmpty()) {
            throw new InvalidOrderException("Your basket is empty, or has changed. Check it, and your orders.");
        }
        if (address.isBlank() || address.length() > 200) {
            throw new InvalidOrderException("Enter an address of up to 200 characters.");
        }
        return new Receipt(book(customer, basket.quantities(), address).getId(), basket, address);
    }

    /** Writes the order in the caller's transaction. */
    public CustomerOrder book(OrderForm form) {
        return book(form.customer(), Map.of(form.article(), form.amount()), null);
    }

    private CustomerOrder book(String customer, Map<String, Integer> quantities, String address) {
        if (quantities.values().stream().anyMatch(amount -> amount > STOCK)) {
            throw new OutOfStockException();
        }
        quantities.forEach((article, amount) -> ledger.add(article, BigDecimal.valueOf(amount)));
        CustomerOrder order = new CustomerOrder(customer, describe(quantities), address);
        entities.persist(order);
        entities.flush(); // A generated id may not exist before the flush.
        placed.fire(order);
        return order;
    }

    static String describe(Map<String, Integer> quantities) {
        return new TreeMap<>(quantities)
                .entrySet().stream()
                        .map(line -> line.getValue() + " × " + line.getKey())
                        .collect(Collectors.joining(", "));
    }

    /** Returns the customer's orders, the newest first. */
    public List<CustomerOrder> findOf(String customer) {
        return entities.createQuery(
                        "SELECT o FROM CustomerOrder o WHERE o.customer = :customer ORDER BY o.placedAt DESC",
                        CustomerOrder.class)
                .setParameter("customer", customer)
                .getResultList();
    }
}
