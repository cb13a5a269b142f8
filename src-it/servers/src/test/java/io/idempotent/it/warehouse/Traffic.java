// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.idempotent.it.warehouse.app.Kind;
import io.idempotent.testing.Eventually;

/**
 * The random requests of one run. The seed fixes the sequence of requests, but not their timing. Each key and article
 * begins with the name of the run, so that many runs can share a database.
 */
final class Traffic {
    /** Without this limit, a faster build would get more traffic, and so would look slower in the report. */
    static final int STEPS_PER_SECOND = 16;

    private static final int CLIENTS = 12;
    private static final int HOT = 2;
    private static final int COLD = 60;
    private static final int WORK_MILLIS = 20;
    private static final int SLOW_WORK_MILLIS = 250;
    private static final int RUSH = 12;
    private static final int POOL_SIZE = 32;
    private static final int STEPS_BETWEEN_FULL_POOLS = 120;
    private static final int STEPS_BETWEEN_SCANS = 40;
    private static final int STEPS_BETWEEN_RUSHES = 100;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> clients = new ArrayList<>();
    private final Queue<Delivery> deliveries = new ConcurrentLinkedQueue<>();
    private final AtomicInteger endedSteps = new AtomicInteger();
    private final String run;
    private final Random random;
    private final List<Kind> kinds;
    private final Client client;
    private final long startedAt = System.nanoTime();
    private int steps;
    private volatile boolean isStopped;

    /** The calls of a step are made at once. */
    private interface Call {
        void make() throws InterruptedException;
    }

    Traffic(String run, long seed, List<Kind> kinds, Client client) {
        this.kinds = kinds;
        this.run = run;
        this.random = new Random(seed);
        this.client = client;
    }

    /** Returns the rows that the stock needs. */
    List<String> articles() {
        return Stream.of(Kind.Lock.values())
                .flatMap(lock -> IntStream.range(0, HOT + COLD).mapToObj(number -> name(lock, number)))
                .toList();
    }

    void start() {
        Callable<Void> takingSteps = () -> {
            while (!isStopped) {
                makeAtOnce(nextStep());
                endedSteps.incrementAndGet();
            }
            return null;
        };
        IntStream.range(0, CLIENTS).forEach(any -> clients.add(threads.submit(takingSteps)));
    }

    /** Waits until each of these has taken more steps. So a busy machine tests no less than an idle one. */
    static void awaitSteps(List<Traffic> all, int more) {
        List<BooleanSupplier> goals = all.stream().map(one -> one.newGoal(more)).toList();
        Duration limit = Client.LIMIT.multipliedBy(2).plusSeconds(more);
        goals.forEach(goal -> Eventually.holds(limit, goal));
    }

    /** A client that ends early has failed, and {@link #stop} throws its exception. */
    private BooleanSupplier newGoal(int more) {
        int goal = endedSteps.get() + more;
        return () -> endedSteps.get() >= goal || clients.stream().anyMatch(Future::isDone);
    }

    /** Lets each client end its request, and returns all that was sent. */
    List<Delivery> stop() throws InterruptedException, ExecutionException {
        isStopped = true;
        try {
            awaitAll(clients);
            return List.copyOf(deliveries);
        } finally {
            threads.shutdownNow();
        }
    }

    private void makeAtOnce(List<Call> calls) throws InterruptedException, ExecutionException {
        List<Future<?>> running = new ArrayList<>();
        for (Call call : calls) {
            running.add(threads.submit(() -> {
                call.make();
                return null;
            }));
        }
        awaitAll(running);
    }

    private static void awaitAll(List<Future<?>> tasks) throws InterruptedException, ExecutionException {
        for (Future<?> task : tasks) {
            task.get();
        }
    }

    private synchronized List<Call> nextStep() throws InterruptedException {
        long dueAt = startedAt + TimeUnit.SECONDS.toNanos(steps) / STEPS_PER_SECOND;
        TimeUnit.NANOSECONDS.sleep(dueAt - System.nanoTime());
        int node = random.nextInt(2);
        if (++steps % STEPS_BETWEEN_FULL_POOLS == 0) {
            // One connection is left, so a caller gets its own, and the library gets no second one.
            return repeat(POOL_SIZE - 1, () -> () -> client.disturb(node, "slow-query"));
        }
        if (steps % STEPS_BETWEEN_SCANS == 1) {
            return List.of(() -> client.disturb(node, "scan"));
        }
        if (steps % STEPS_BETWEEN_RUSHES == STEPS_BETWEEN_RUSHES / 2) {
            List<String> wanted = chooseArticles(Kind.RESTOCK_AND_MAIL);
            return repeat(RUSH, () -> deliver(newRequest(Kind.RESTOCK_AND_MAIL, wanted, WORK_MILLIS), node));
        }
        Kind kind = kinds.get(random.nextInt(kinds.size()));
        List<String> articles = chooseArticles(kind);
        Request request = newRequest(kind, articles, WORK_MILLIS);
        Call first = deliver(request, node);
        if (chance(30)) {
            return followSlowHolder(request, first);
        }
        if (!kind.isDeduplicated() || chance(50)) {
            return List.of(first);
        }
        Call duplicate = deliver(request, random.nextInt(2));
        Call firstAndResend = () -> {
            first.make();
            duplicate.make();
        };
        return chance(50) ? List.of(first, duplicate) : List.of(firstAndResend);
    }

    /**
     * Lets a request arrive while a holder in its own transaction has the request's last lock. A caller that reads
     * first would lose an update in that order of events, which even traffic seldom has.
     */
    private List<Call> followSlowHolder(Request request, Call call) {
        Kind holder = switch (request.kind().lock()) {
            case ARTICLE -> Kind.RESTOCK;
            case PRICE -> Kind.REPRICE;
            case SHELF -> Kind.RECOUNT;
        };
        Request slow = newRequest(holder, List.of(Collections.max(request.articles())), SLOW_WORK_MILLIS);
        int delayMillis = random.nextInt(SLOW_WORK_MILLIS);
        Call delayed = () -> {
            Thread.sleep(delayMillis);
            call.make();
        };
        return List.of(deliver(slow, random.nextInt(2)), delayed);
    }

    private static List<Call> repeat(int times, Supplier<Call> call) {
        return Stream.generate(call).limit(times).toList();
    }

    private List<String> chooseArticles(Kind kind) {
        return Stream.generate(() -> chance(30) ? random.nextInt(HOT) : HOT + random.nextInt(COLD))
                .distinct()
                .limit(kind == Kind.TRANSFER || kind == Kind.IMPORT ? 2 : 1)
                .map(number -> name(kind.lock(), number))
                .toList();
    }

    private String name(Kind.Lock lock, int number) {
        return run + lock + number;
    }

    private Request newRequest(Kind kind, List<String> articles, int workMillis) {
        return new Request(kind, run + Long.toHexString(random.nextLong()), articles, random.nextBoolean(), workMillis);
    }

    private Call deliver(Request request, int node) {
        boolean failsAtFirst = chance(4);
        return () -> deliveries.add(client.deliver(request, node, failsAtFirst));
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }
}
