// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

import io.idempotent.TransactionBoundary;
import io.idempotent.internal.attempt.EventPublisher;
import io.idempotent.internal.attempt.Renewals;
import io.idempotent.internal.background.DaemonThreads;
import io.idempotent.internal.call.Drivers;
import io.idempotent.internal.call.Waiters;
import io.idempotent.internal.key.KeyTemplate;
import io.idempotent.internal.operation.AsyncCommit;
import io.idempotent.internal.operation.Call;
import io.idempotent.internal.operation.Definition;
import io.idempotent.internal.operation.Operation;
import io.idempotent.internal.outcome.OutcomeFormat;
import io.idempotent.internal.result.JsonbResultCodec;
import io.idempotent.internal.settings.SettingsReader;
import io.idempotent.internal.state.RequestMode;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Reservation;

/** Attempts that have begun and do not end, as those of requests that somebody else will answer. */
final class OpenAttempts implements AutoCloseable {
    private static final int CALLERS = 32;
    private static final AtomicInteger NAMES = new AtomicInteger();

    private final Renewals renewals = Renewals.started(System::nanoTime, new DaemonThreads("renewals"));
    private final Drivers drivers = new Drivers(
            Optional::empty,
            renewals,
            new Waiters(1, length -> {}, System::nanoTime),
            Runnable::run,
            System::nanoTime,
            EventPublisher.NONE);
    private final Operation operation;
    private final String name = "open-" + NAMES.incrementAndGet() + "-";

    OpenAttempts(IdempotencyStore store, Duration lease) {
        Definition definition = Definition.ofProgram(
                "the benchmark",
                Map.of("name", "open", "lease", lease.toString(), "maximumHold", "PT1H"),
                SettingsReader.read(name -> Optional.empty()),
                new ArrayList<>());
        this.operation = new Operation(
                definition,
                store,
                new OutcomeFormat("open", new JsonbResultCodec(), String.class, 1000, List.of()),
                TransactionBoundary.CALLERS,
                KeyTemplate.none(),
                false,
                new AsyncCommit(false));
    }

    void begin(int count) throws Exception {
        AtomicInteger next = new AtomicInteger();
        Load.of(CALLERS, Duration.ofMinutes(5)).until(() -> next.get() >= count, (caller, number) -> {
            int key = next.getAndIncrement();
            if (key < count
                    && drivers.http()
                            .begin(call(name + key), RequestMode.ALONE)
                            .pending()
                            .isEmpty()) {
                throw new IllegalStateException("Not begun");
            }
        });
    }

    private Call call(String key) throws Exception {
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(key.getBytes(StandardCharsets.UTF_8));
        return new Call(
                operation,
                new Digest(Bytes.of(hash)),
                Fingerprint.NONE,
                new Reservation.Origin(Optional.empty(), "open", key));
    }

    @Override
    public void close() {
        renewals.close();
    }
}
