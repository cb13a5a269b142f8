// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.inject.Inject;

/** Loads an order on another thread, and charges it. */
@ApplicationScoped
public class Billing {
    public record Placed(String order) {}

    private final Map<String, CountDownLatch> finished = new ConcurrentHashMap<>();

    @Inject
    Journal journal;

    void placed(@ObservesAsync Placed placed) {
        charge(placed.order());
    }

    public void charge(String order) {
        journal.add(order, journal.isPlaced(order) ? "charged" : "not found");
        latch(order).countDown();
    }

    /** Stands for the rest of a method's work. It lets the other thread win the race against the commit every time. */
    public void letRunFirst(String order, int seconds) {
        try {
            latch(order).await(seconds, TimeUnit.SECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private CountDownLatch latch(String order) {
        return finished.computeIfAbsent(order, any -> new CountDownLatch(1));
    }
}
