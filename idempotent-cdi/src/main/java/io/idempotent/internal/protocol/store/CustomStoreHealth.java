// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

import io.idempotent.internal.support.settings.LogThrottle;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;

/**
 * Finds out whether the application's store is up, and logs its failures. Thread-safe.
 *
 * <p>A failed step does not prove an outage, because a write conflict or a transaction timeout gives the same reply.
 * Its exception may also quote a key or a result. So the store is probed with a key that no call uses. Only that
 * probe begins or ends an outage, and only its exception is logged in full.
 */
public final class CustomStoreHealth {
    private static final String PLACE = "idempotent.store=custom";
    private static final Digest ABSENT = new Digest(Bytes.of(new byte[Digest.LENGTH]));
    private static final int MAX_CAUSES = 8;

    private final IdempotencyStore store;
    private final LogThrottle throttle = new LogThrottle(System::nanoTime);
    private final AtomicBoolean isDown = new AtomicBoolean();
    private final AtomicBoolean isExamining = new AtomicBoolean();

    CustomStoreHealth(IdempotencyStore store) {
        this.store = store;
    }

    /** Probes the store, and returns whether it responds. Logs the beginning and the end of an outage. */
    public boolean probe() {
        Optional<Throwable> failure = probeForFailure();
        boolean wasDown = isDown.getAndSet(failure.isPresent());
        if (failure.isPresent() && !wasDown) {
            String text = "the store is down (" + failure.get()
                    + "). Calls that need it are rejected as unavailable until it is back.";
            Warnings.log(new Problem(Message.CUSTOM_STORE_DOWN, PLACE, text), failure.get());
        } else if (failure.isEmpty() && wasDown) {
            System.getLogger("io.idempotent").log(System.Logger.Level.INFO, "The custom store responds again.");
        }
        return failure.isEmpty();
    }

    private Optional<Throwable> probeForFailure() {
        try {
            Acquisition reply = store.inspect(ABSENT, any -> true);
            if (reply.equals(Acquisition.Refused.MISMATCH)) {
                // The default of inspect replies so without asking the database.
                reply = reserveAndRelease();
            }
            return reply instanceof Acquisition.Refused rejected ? rejected.cause() : Optional.empty();
        } catch (RuntimeException thrown) {
            return Optional.of(thrown);
        }
    }

    private Acquisition reserveAndRelease() {
        Duration briefly = Duration.ofSeconds(1);
        Reservation.Origin origin = new Reservation.Origin(Optional.empty(), "idempotent:probe", "probe");
        Acquisition reply =
                store.acquire(new Reservation(ABSENT, Fingerprint.NONE, Owner.fresh(), briefly, briefly, origin));
        if (reply instanceof Acquisition.Acquired acquired) {
            // If the release fails, the lease expires by itself.
            store.release(acquired.hold());
        }
        return reply;
    }

    /** Examines a failed step. A probe can take as long as the store's timeout, so only one call waits for it. */
    void failed(String step, Throwable cause) {
        if (!isDown.get() && isExamining.compareAndSet(false, true)) {
            try {
                if (probe()) {
                    logFailedStep(step, cause);
                }
            } finally {
                isExamining.set(false);
            }
        }
    }

    /** Looks for the end of an outage after a clear reply. That is throttled, as a part of the store may stay down. */
    void responded() {
        if (isDown.get() && throttle.isDue("end of outage")) {
            probe();
        }
    }

    private void logFailedStep(String step, Throwable failure) {
        List<String> types = new ArrayList<>();
        for (Throwable cause = failure; cause != null && types.size() < MAX_CAUSES; cause = cause.getCause()) {
            types.add(cause.getClass().getName());
        }
        String text = "the store responds, but its method '" + step + "' failed (" + String.join(", caused by ", types)
                + "). The exception's message is left out, because it may quote a record. This cause is logged at"
                + " most once a minute. An occasional write conflict or transaction timeout needs only a retry. If"
                + " every call fails, check that the database accepts writes, and run the store's contracts.";
        if (throttle.isDue(text)) {
            Warnings.log(new Problem(Message.CUSTOM_STORE_STEP_FAILED, PLACE, text));
        }
    }
}
