// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.se.SeContainer;

import io.agroal.api.AgroalDataSource;
import io.idempotent.AfterCommitTasks;
import io.idempotent.KeyedCall;
import io.idempotent.outbox.Outbox;
import io.idempotent.outbox.OutboxHandler;

/** Compares the outbox with db-scheduler as an application would use it directly. */
final class OutboxPart implements Part {
    private static final int BURST = 400;
    private static final int WARM_UPS = 6;
    private static final int ROUNDS = 12;

    /** The message of both rivals. */
    public record Notice(String text) {}

    /** Counts the deliveries of both rivals. */
    @ApplicationScoped
    public static class Receiver implements OutboxHandler<Notice> {
        private static final Semaphore DELIVERED = new Semaphore(0);

        /** Only the container calls this constructor. */
        public Receiver() {}

        @Override
        public void deliver(String id, Notice message) {
            DELIVERED.release();
        }
    }

    @Override
    public void run(Setting setting) throws Exception {
        Grid ratios = new Grid();
        for (String product : Selection.databases()) {
            try (DatabaseUnderTest server = InboxPart.start(product)) {
                measure(server, ratios);
            }
        }
        ratios.publish(setting.report(), Page.INTERNALS, "Delivered messages, compared with db-scheduler alone");
    }

    private static void measure(DatabaseUnderTest server, Grid ratios) throws Exception {
        try (AgroalDataSource pool = server.pool(server.port(), server.createDatabase());
                SeContainer container = Containers.start(
                        Map.of("idempotent.datasource", "default"),
                        new DurableApplication.DatabaseBeans(pool, server.inboxSql(), Workload.ONE_INSERT),
                        TransactionalCaller.class,
                        Receiver.class);
                OwnScheduler own = new OwnScheduler(pool, Receiver.DELIVERED::release)) {
            TransactionalCaller caller =
                    container.select(TransactionalCaller.class).get();
            Outbox outbox = container.select(Outbox.class).get();
            AfterCommitTasks afterCommit =
                    container.select(AfterCommitTasks.class).get();
            for (int bytes : List.of(100, 20_000)) {
                String text = "m".repeat(bytes);
                KeyedCall.Action woken = () -> {
                    own.add(text);
                    afterCommit.run(own::wake);
                };
                List<KeyedCall.Action> rivals = List.of(() -> outbox.add(new Notice(text)), () -> own.add(text), woken);
                List<Series> rates = measureBursts(caller, rivals);
                String size = String.format(Locale.ROOT, "%,d bytes, ", bytes);
                ratios.add(
                        size + "to polls every 500 ms",
                        server.name(),
                        rates.get(0).over(rates.get(1)));
                ratios.add(
                        size + "to a poll at each commit",
                        server.name(),
                        rates.get(0).over(rates.get(2)));
            }
        }
    }

    private static List<Series> measureBursts(TransactionalCaller caller, List<KeyedCall.Action> rivals)
            throws Exception {
        List<Series> rates =
                rivals.stream().map(_ -> new Series(new ArrayList<>())).toList();
        for (int round = -WARM_UPS; round < ROUNDS; round++) {
            for (int turn = 0; turn < rivals.size(); turn++) {
                int rival = Math.floorMod(round + turn, rivals.size());
                double rate = measureBurst(caller, rivals.get(rival));
                if (round >= 0) {
                    rates.get(rival).values().add(rate);
                }
            }
        }
        return rates;
    }

    /** Adds each message in its own transaction, and returns the messages per second until the last has arrived. */
    private static double measureBurst(TransactionalCaller caller, KeyedCall.Action add) throws Exception {
        Callable<Boolean> commit = () -> {
            caller.run(add);
            return true;
        };
        long began = System.nanoTime();
        try (var callers = Executors.newFixedThreadPool(Selection.callers())) {
            for (Future<Boolean> each : callers.invokeAll(Collections.nCopies(BURST, commit))) {
                each.get();
            }
        }
        if (!Receiver.DELIVERED.tryAcquire(BURST, 1, TimeUnit.MINUTES)) {
            throw new IllegalStateException("Not all messages have arrived");
        }
        return BURST * 1e9 / (System.nanoTime() - began);
    }
}
