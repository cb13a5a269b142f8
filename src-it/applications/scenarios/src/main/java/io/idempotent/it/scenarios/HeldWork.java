// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/**
 * Work that lasts until the test opens its gate in the schema {@code held}. A server that stops responds to no request, so
 * {@code HeldWork} reports through sequences, which the test can read before the transaction commits.
 */
@ApplicationScoped
public class HeldWork {
    private final List<String> arrivals = new CopyOnWriteArrayList<>();

    @Inject
    Database database;

    /** Books after the gate of the key has opened. */
    public Receipt book(String key) {
        arrive(key);
        awaitGate(key);
        String id = UUID.randomUUID().toString();
        database.update("INSERT INTO held.booking (name, id) VALUES (?, ?)", key, id);
        return new Receipt(id, key, "1");
    }

    /** Books for a resource that is not idempotent itself. */
    @Transactional
    @Idempotent(name = "held-service", key = "#{key}")
    public Receipt bookOnce(String key) {
        return book(key);
    }

    /** Notes that a request has come as far as the test needs it before the shutdown. */
    public void arrive(String key) {
        arrivals.add(key);
    }

    /** Returns how many requests have arrived. */
    public int arrivals() {
        return arrivals.size();
    }

    /** Polls a gate. Only one request looks for the shutdown, since that stops all threads. */
    public void awaitGate(String name) {
        while (database.count("SELECT COUNT(*) FROM held.gate WHERE name = ?", name) == 0) {
            database.count("SELECT NEXT VALUE FOR held.polls");
            if (name.startsWith("header") && isShutdownWaiting()) {
                database.count("SELECT NEXT VALUE FOR held.waits");
            }
            LockSupport.parkNanos(200_000_000);
        }
    }

    /** The log cannot tell, since some servers close it first. */
    private static boolean isShutdownWaiting() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Stream::of)
                .anyMatch(frame -> frame.getClassName().endsWith(".GracefulShutdown"));
    }
}
