// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.io.Serializable;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

import jakarta.enterprise.context.SessionScoped;
import jakarta.inject.Named;

/**
 * The articles that a customer has chosen and not yet ordered, and the key of their order.
 *
 * <p>Synchronize every method that uses the basket. The recipe works with or without Ajax. The idempotent method
 * belongs to another bean, {@link Orders}, because a bean's call to its own method is not intercepted. That method
 * takes a snapshot's values instead of entities, throws if the snapshot is empty, and returns the snapshot in its
 * receipt.
 *
 * <p>Let the confirmation show what is still in the basket, as {@code orders.xhtml} does.
 *
 * <p>Suppose that your basket is a row in the database instead, and the customer gets a new one after each order. Use
 * the id that the page has posted as the key, and check that this basket belongs to the customer. Another tab can add
 * an article while the order runs, and that article would be lost in an ordered basket. So let the idempotent method
 * lock the basket's row ({@code LockModeType.PESSIMISTIC_WRITE}), read its articles, and mark it as ordered. The code
 * that adds an article takes the same lock, and begins a new basket if it finds that mark.
 */
@Named
@SessionScoped
public class Basket implements Serializable {
    private static final long serialVersionUID = 3L;

    public record Snapshot(String id, Map<String, Integer> quantities) {}

    private final TreeMap<String, Integer> quantities = new TreeMap<>();
    private String id = UUID.randomUUID().toString();

    /** An outdated page gets no articles. So it can get its receipt again, but orders nothing that it did not show. */
    public synchronized Snapshot takeSnapshot(String shownId, String shownContents) {
        boolean isCurrent = id.equals(shownId) && getContents().equals(shownContents);
        return new Snapshot(shownId, isCurrent ? Map.copyOf(quantities) : Map.of());
    }

    /** Subtracts each order once. Whatever was added during the order stays, under a new key. */
    public synchronized void subtract(Snapshot ordered) {
        if (ordered.id().equals(id)) {
            id = UUID.randomUUID().toString();
            quantities.replaceAll(
                    (article, count) -> count - ordered.quantities().getOrDefault(article, 0));
            quantities.values().removeIf(count -> count <= 0);
        }
    }

    public synchronized void add(String article) {
        quantities.merge(article, 1, Integer::sum);
    }

    public synchronized String getId() {
        return id;
    }

    public synchronized String getContents() {
        return Orders.describe(quantities);
    }
}
