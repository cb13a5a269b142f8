// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Clock;
import java.time.Duration;
import java.util.function.LongSupplier;

import io.idempotent.StoreUnavailableException;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.spi.Acquisition;

/** <em>Reserves</em> a key with a lease, or <em>claims</em> it in the caller's transaction. Thread-safe. */
public record StoreClient(LongSupplier ticker) implements KeySource {
    private static final Clock CLOCK = Clock.systemUTC();

    @Override
    public Acquisition ask(KeyRequest request) {
        return request.claims() ? claim(request) : reserve(request);
    }

    /** If the key is acquired, its lease counts from this try, and not from the start of a wait. */
    private Acquisition reserve(KeyRequest request) {
        Call call = request.call();
        Duration waited = Duration.ofNanos(ticker.getAsLong() - request.askedAt());
        Acquisition reply = call.operation().store().acquire(call.reservation(request.owner()));
        return reply instanceof Acquisition.Acquired acquired
                ? new Acquisition.Acquired(acquired.hold(), acquired.tookOver(), waited.plus(acquired.waited()))
                : reply;
    }

    private static Acquisition claim(KeyRequest request) {
        Call call = request.call();
        try {
            return call.operation().store().claim(call.reservation(request.owner()), call.completionAtClaim(CLOCK));
        } catch (StoreUnavailableException unopened) {
            return Acquisition.unavailable(unopened);
        }
    }
}
