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
 * <p>Synchronize every method that changes the basket. The recipe works with or without Ajax. The idempotent method
 * belongs to another bean, {@link Orders}, because a bean's call to its own method is not intercepted. That method
 * takes a snapshot's values instead of entities, throws if the snapshot is empty, and returns the snapshot in its
 * receipt.
 *
 * <p>Let the confirmation show what is still in the basket, as {@code placed.xhtml} does.
 */
@Named
@SessionScoped
public class Basket implements Serializable {
    private static final long serialVersionUID = 2L;

    public record Snapshot(UUID id, Map<String, Integer> quantities) {}

    private final TreeMap<String, Integer> quantities = new TreeMap<>();
    private UUID id = UUID.randomUUID();
    private UUID orderedId = id;

    /** A resubmission finds the basket empty, and gets the key of the last order. */
    public synchronized Snapshot takeSnapshot() {
        return new Snapshot(quantities.isEmpty() ? orderedId : id, Map.copyOf(quantities));
    }

    /** Subtracts each order once. Whatever was added during the order stays, under a new key. */
    public synchronized void subtract(Snapshot ordered) {
        if (ordered.id().equals(id)) {
            orderedId = id;
            id = UUID.randomUUID();
            quantities.replaceAll(
                    (article, count) -> count - ordered.quantities().getOrDefault(article, 0));
            quantities.values().removeIf(count -> count <= 0);
        }
    }

    public synchronized void add(String article) {
        quantities.merge(article, 1, Integer::sum);
    }

    public synchronized Map<String, Integer> getQuantities() {
        return new TreeMap<>(quantities);
    }
}
