// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.jobs;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;

import io.idempotent.IdempotencyEvent;

/** How the timer's calls ended on this node. */
@ApplicationScoped
class Runs {
    private final AtomicInteger done = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();
    private final List<String> ticks = new CopyOnWriteArrayList<>();
    private final AtomicInteger skipped = new AtomicInteger();

    void addDone() {
        done.incrementAndGet();
    }

    void addRefused() {
        refused.incrementAndGet();
    }

    int done() {
        return done.get();
    }

    int refused() {
        return refused.get();
    }

    void addTick(String tick) {
        ticks.add(tick);
    }

    void observe(@Observes IdempotencyEvent event) {
        if (event.operation().equals("tick") && event.outcome() != IdempotencyEvent.Outcome.EXECUTED) {
            skipped.incrementAndGet();
        }
    }

    List<String> ticks() {
        return ticks;
    }

    int skipped() {
        return skipped.get();
    }
}
