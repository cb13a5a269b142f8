// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.caller;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import io.idempotent.IdempotencyException;
import io.idempotent.internal.bridge.ResponseLimit;

/** Lets the calls of a request and its response filters agree, in any order, that the response is only a status. */
public final class StatusLimit implements ResponseLimit {
    private final AtomicInteger uses = new AtomicInteger();

    /** Changes only while this object's lock is held, as does {@link #rejection}. */
    private volatile boolean isExceeded;

    private volatile Optional<Supplier<IdempotencyException>> rejection = Optional.empty();

    @Override
    public synchronized boolean limitToStatus(Supplier<IdempotencyException> otherwise) {
        if (isExceeded) {
            return false;
        }
        rejection = Optional.of(otherwise);
        uses.incrementAndGet();
        return true;
    }

    @Override
    public int uses() {
        return uses.get();
    }

    /** Notes that the response has more than a status. Returns the rejection that must replace it, at most once. */
    public synchronized Optional<Supplier<IdempotencyException>> exceed() {
        Optional<Supplier<IdempotencyException>> due = rejection;
        isExceeded = true;
        rejection = Optional.empty();
        return due;
    }
}
