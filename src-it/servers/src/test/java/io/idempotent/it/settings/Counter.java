// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.settings;

import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;

import io.idempotent.Idempotent;

/** Counts the runs of three methods, each of which gets an override from another kind of name. */
@ApplicationScoped
public class Counter {
    private final AtomicInteger runs = new AtomicInteger();

    @Idempotent(key = "#{id}")
    public int dotted(String id) {
        return runs.incrementAndGet();
    }

    @Idempotent(key = "#{id}")
    public int profiled(String id) {
        return runs.incrementAndGet();
    }

    @Idempotent(key = "#{id}")
    public int variable(String id) {
        return runs.incrementAndGet();
    }
}
