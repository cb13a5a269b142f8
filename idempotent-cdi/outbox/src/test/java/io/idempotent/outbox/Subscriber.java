// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import jakarta.enterprise.context.ApplicationScoped;

import io.idempotent.outbox.Shop.Placed;

/** Records each delivery, and then does what the test has asked for. */
@ApplicationScoped
public class Subscriber implements OutboxHandler<Placed> {
    record Delivery(String id, String order) {}

    private final List<Delivery> deliveries = new CopyOnWriteArrayList<>();
    private volatile OutboxHandler<Placed> reaction = (_, _) -> {};

    @Override
    public void deliver(String id, Placed message) throws Exception {
        deliveries.add(new Delivery(id, message.order()));
        reaction.deliver(id, message);
    }

    void react(OutboxHandler<Placed> toEach) {
        reaction = toEach;
    }

    List<Delivery> deliveries() {
        return List.copyOf(deliveries);
    }

    List<String> orders() {
        return deliveries.stream().map(Delivery::order).toList();
    }
}
