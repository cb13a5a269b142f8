// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import io.idempotent.OperationInProgressException;

/** Compares Redis in front of the database with the database alone. */
final class FrontPart implements Part {
    private static final String PAYLOAD = "p".repeat(100);
    private static final String RUNNING_KEY = "running";

    @Override
    public void run(Setting setting) throws Exception {
        Grid ratios = new Grid();
        for (String product : Selection.databases()) {
            try (DatabaseUnderTest server = InboxPart.start(product);
                    RedisUnderTest redis = RedisUnderTest.start()) {
                measure(setting, server, Map.of("idempotent.redis.address", redis.address()), ratios);
            }
        }
        ratios.publish(setting.report(), Page.INTERNALS, "Redis in front, compared with the database alone");
    }

    private static void measure(Setting setting, DatabaseUnderTest server, Map<String, String> redis, Grid ratios)
            throws Exception {
        String database = server.createDatabase();
        String databaseOfPrevious = server.createDatabase();
        try (DurableApplication alone = new DurableApplication(server, server.port(), database);
                DurableApplication front = new DurableApplication(server, server.port(), database, redis);
                DurableApplication otherNode = new DurableApplication(server, server.port(), database, redis);
                Calls previous = PreviousRelease.start(
                        server.inboxSql(),
                        server.pool(server.port(), databaseOfPrevious),
                        redis,
                        Workload.ONE_INSERT)) {
            Ways with = Ways.of(front, "");
            Ways without = Ways.of(alone, ", without Redis");
            Way earlier = with.first().inPreviousRelease(previous.first());
            Way.warmUp(List.of(with.first(), with.finished(), without.first(), without.finished(), earlier));
            server.analyze(database);
            server.analyze(databaseOfPrevious);
            Rivals rivals = new Rivals(setting, server, front.bean(Ledger.class), alone.bean(Ledger.class), ratios);
            rivals.compare(
                    List.of(rivals.withRedis(with.first()), new Entry(earlier, previous::executions)), without.first());
            rivals.compare(with.finished(), without.finished());
            AutoCloseable running = startCall(otherNode.bean(IdempotentLedger.class));
            try {
                rivals.compare(with.running(), without.running());
            } finally {
                running.close();
            }
        }
    }

    /** Starts a call that holds its key until the result is closed. */
    private static AutoCloseable startCall(IdempotentLedger ledger) {
        CompletableFuture<Void> began = new CompletableFuture<>();
        CompletableFuture<Void> end = new CompletableFuture<>();
        Thread holder = new Thread(() -> {
            try {
                ledger.reservedAfter(RUNNING_KEY, () -> {
                    began.complete(null);
                    end.join();
                });
            } catch (Exception failure) {
                began.completeExceptionally(failure);
            }
        });
        holder.start();
        began.join();
        return () -> {
            end.complete(null);
            holder.join();
        };
    }

    private record Entry(Way way, LongSupplier executions) {}

    private record Rivals(Setting setting, DatabaseUnderTest server, Ledger front, Ledger alone, Grid ratios) {
        Entry withRedis(Way way) {
            return new Entry(way, front::runs);
        }

        void compare(Way with, Way without) throws Exception {
            compare(List.of(withRedis(with)), without);
        }

        void compare(List<Entry> with, Way without) throws Exception {
            List<Entry> all = Stream.concat(with.stream(), Stream.of(new Entry(without, alone::runs)))
                    .toList();
            Meter.warmUp(meters(all, Duration.ofMillis(400)));
            List<Meter> meters = meters(all, Rounds.SLICE);
            List<Series> rates = Meter.rates(setting.length(), meters);
            for (int i = 0; i < with.size(); i++) {
                ratios.add(with.get(i).way().name(), server.name(), rates.get(i).over(rates.getLast()));
            }
            setting.report().costs(server.name(), meters);
        }

        private List<Meter> meters(List<Entry> entries, Duration slice) {
            Load load = Load.of(Selection.callers(), slice);
            return entries.stream()
                    .map(entry -> new Meter(server, entry.executions(), entry.way(), load))
                    .toList();
        }
    }

    private record Ways(Way first, Way finished, Way running) {
        static Ways of(DurableApplication application, String suffix) throws Exception {
            ComparingLedger ledger = application.bean(ComparingLedger.class);
            IdempotentLedger slow = application.bean(IdempotentLedger.class);
            return new Ways(
                    Way.first("first call" + suffix, key -> ledger.reservedWithResult(key, PAYLOAD)),
                    Way.duplicate(
                            "duplicate of a finished call" + suffix, key -> ledger.reservedWithResult(key, PAYLOAD)),
                    new Way("duplicate of a running call" + suffix, 1, 0, (caller, number) -> {
                        try {
                            slow.reservedAfter(RUNNING_KEY, () -> {});
                        } catch (OperationInProgressException expected) {
                            return;
                        }
                        throw new IllegalStateException("The duplicate was not rejected");
                    }));
        }
    }
}
