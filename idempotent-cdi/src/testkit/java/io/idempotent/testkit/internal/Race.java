// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit.internal;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.transaction.RollbackException;

import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.store.sql.admin.SqlAdmin;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Transition;

import static io.idempotent.testkit.internal.Calls.DONE;
import static io.idempotent.testkit.internal.Calls.call;
import static io.idempotent.testkit.internal.Report.require;

/**
 * Several nodes call with the same few keys, by reservation and by claim. They roll back, renew and outlive their leases at random, while
 * another node purges. Each key must have its effect once if it has a result, and else not at all.
 */
final class Race {
    private static final int NODES = 6;
    private static final int KEYS_AT_ONCE = 3;
    private static final Duration LEASE = Duration.ofMillis(20);
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Calls calls;
    private final Map<Integer, Key> keys = new ConcurrentHashMap<>();
    private final AtomicInteger firstOpen = new AtomicInteger();
    private final AtomicInteger attempts = new AtomicInteger();
    private final AtomicInteger takeovers = new AtomicInteger();
    private final AtomicInteger unavailable = new AtomicInteger();

    private record Key(Digest digest, int effect) {
        Bytes result() {
            return Bytes.of(ByteBuffer.allocate(Integer.BYTES).putInt(effect).array());
        }
    }

    Race(Calls calls) {
        this.calls = calls;
    }

    String run(Duration time) throws Exception {
        long end = System.nanoTime() + time.toNanos();
        List<Callable<Boolean>> nodes = new ArrayList<>(List.of(() -> purgeUntil(end)));
        for (int i = 0; i < NODES; i++) {
            SqlStore node = calls.node();
            nodes.add(() -> callUntil(end, node));
        }
        ExecutorService threads = Executors.newFixedThreadPool(nodes.size());
        try {
            for (Future<Boolean> node :
                    threads.invokeAll(nodes, time.plus(PATIENCE).toSeconds(), TimeUnit.SECONDS)) {
                require(!node.isCancelled(), "A call hangs");
                node.get();
            }
        } finally {
            threads.shutdownNow();
        }
        int completed = verifyEffects();
        require(completed > 0, "None of " + attempts + " calls completed");
        return attempts + " calls completed " + completed + " keys, each once; " + takeovers + " takeovers, "
                + unavailable + " unavailable";
    }

    private boolean purgeUntil(long end) throws InterruptedException {
        while (System.nanoTime() - end < 0) {
            try {
                SqlAdmin.of(calls.node()).purge().run();
            } catch (Exception locked) {
                // As in an application, the next run tries again.
            }
            Calls.letPass(Duration.ofMillis(250));
        }
        return true;
    }

    /** Goes on a little if the machine is too slow to complete a key in time. */
    private boolean callUntil(long end, SqlStore node) throws Exception {
        while (System.nanoTime() - end < 0 || (firstOpen.get() == 0 && attempts.get() < 100)) {
            int number = firstOpen.get() + ThreadLocalRandom.current().nextInt(KEYS_AT_ONCE);
            Key key = keys.computeIfAbsent(number, any -> new Key(Calls.newKey(), calls.newEffect()));
            attempts.incrementAndGet();
            Acquisition reply = oneIn(3) ? claim(node, key) : reserve(node, key);
            if (reply instanceof Acquisition.Succeeded replay) {
                require(replay.outcome().equals(key.result()), "A duplicate got the result of another key");
                firstOpen.compareAndSet(number, number + 1);
            } else if (reply instanceof Acquisition.Acquired acquired && acquired.tookOver()) {
                takeovers.incrementAndGet();
            } else if (reply.isUnavailable()) {
                unavailable.incrementAndGet();
            }
        }
        return true;
    }

    private Acquisition reserve(SqlStore node, Key key) throws Exception {
        Acquisition reply = node.acquire(call(key.digest(), LEASE), oneIn(2) ? KeyHint.NEW : KeyHint.REPEATED);
        if (reply instanceof Acquisition.Acquired acquired) {
            if (oneIn(3)) {
                node.renew(List.of(new Renewal(acquired.hold(), LEASE)));
            }
            if (oneIn(3)) {
                Calls.letPass(LEASE.multipliedBy(2));
            }
            try {
                calls.inTransaction(() -> runMethod(node, key, acquired.hold()));
            } catch (RollbackException | SQLException rolledBack) {
                if (oneIn(2)) {
                    node.release(acquired.hold());
                }
            }
        }
        return reply;
    }

    private Acquisition claim(SqlStore node, Key key) throws Exception {
        List<Acquisition> replies = new ArrayList<>();
        try {
            calls.inTransaction(() -> {
                replies.add(node.claim(call(key.digest(), LEASE), DONE));
                if (replies.get(0).isUnavailable()) {
                    throw new RollbackException("The caller gets an exception");
                }
                return replies.get(0) instanceof Acquisition.Acquired acquired && runMethod(node, key, acquired.hold());
            });
        } catch (RollbackException | SQLException rolledBack) {
            if (replies.isEmpty()) {
                throw rolledBack;
            }
        }
        return replies.get(0);
    }

    private boolean runMethod(SqlStore node, Key key, Hold hold) throws SQLException, RollbackException {
        calls.write(key.effect());
        if (!node.complete(hold, Calls.completion(key.result())).equals(Transition.APPLIED) || oneIn(4)) {
            throw new RollbackException("The method fails, or has lost its key");
        }
        return true;
    }

    /** Returns how many keys have a result. */
    private int verifyEffects() throws SQLException {
        Map<Integer, Integer> effects = calls.timesWritten();
        int completed = 0;
        for (Key key : keys.values()) {
            Acquisition record = calls.node().inspect(key.digest(), any -> true);
            require(!record.isUnavailable(), "Reading a record got " + Calls.describe(record));
            int expected = record instanceof Acquisition.Succeeded ? 1 : 0;
            int actual = effects.getOrDefault(key.effect(), 0);
            require(
                    actual == expected,
                    "A key " + (expected == 1 ? "with" : "without") + " a result had its effect " + actual + " times");
            completed += expected;
        }
        return completed;
    }

    private static boolean oneIn(int times) {
        return ThreadLocalRandom.current().nextInt(times) == 0;
    }
}
