// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.scenarios;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;

import io.agroal.api.AgroalDataSource;
import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.calls.Ledger;
import io.idempotent.calls.Receipt;
import io.idempotent.testing.Application;
import io.idempotent.testing.CommitCuts;
import io.idempotent.testing.ConcurrentCalls;
import io.idempotent.testing.CuttingDriver;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.RoutedTenants;
import io.idempotent.testing.Soak;
import io.idempotent.testing.TestDatabase;

/**
 * Payment providers that deliver each event several times at once and later again, until they have a result; a third of
 * them within transactions of their own, some of which they roll back. Meanwhile commits are cut, methods fail or
 * outlive their leases, and Redis is emptied or hangs. All tenants use the same event names. On MariaDB they are behind a routing
 * datasource, and one has a database of its own; elsewhere they share the tables.
 */
final class ChaosRun implements AutoCloseable {
    private static final Random RANDOM = Soak.random();
    private static final int CHANNELS = 12;
    private static final int AT_ONCE = 4;
    private static final List<String> TENANTS = List.of("north", "south", "west");
    private static final Pattern UPDATE = Pattern.compile("UPDATE (\\S+\\.)?idempotency_reservation");

    /** Its last renewal comes after a second at most. */
    private static final Duration LONGER_THAN_A_LEASE = Duration.ofMillis(2_300);

    /** Far beyond everything that may happen to a delivery. */
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final RedisProcess redis = RedisProcess.started();
    private final Guard guard;
    private final Application application;
    private final Books books;
    private final AtomicLong deliveries = new AtomicLong();
    private final Map<Event, Set<Receipt>> answers = new ConcurrentHashMap<>();

    private record Event(String tenant, String name) {
        String entry() {
            return tenant + "/" + name;
        }
    }

    /** What keeps a second booking away, or how it is broken. */
    enum Guard {
        SOUND,
        /** The method is as it would be without the library. */
        NONE,
        /** The record lives in Redis alone. */
        REDIS_ALONE,
        /** Whoever commits does not look whether another attempt has taken the key. */
        COMMIT_OF_THE_OVERTAKEN,
        /** A caller that got no reply to a commit releases the key, though it was done. */
        RELEASE_OF_THE_DONE;

        private String reworded(String sql) {
            boolean completes = (UPDATE.matcher(sql).find() && sql.contains("state = 'S', result = ?"))
                    || sql.contains("DO UPDATE SET state = ?");
            boolean releases = UPDATE.matcher(sql).find() && sql.contains("SET state = 'R'");
            return (this == COMMIT_OF_THE_OVERTAKEN && completes) || (this == RELEASE_OF_THE_DONE && releases)
                    ? sql.replaceAll("(AND|WHERE) owner = \\?", "$1 (owner = ? OR TRUE)")
                            .replace("r.owner = EXCLUDED.owner", "TRUE")
                            .replaceAll("AND (r\\.)?state (= 'P'|NOT IN \\([^)]*\\))", "")
                    : sql;
        }
    }

    /** Books an event, whatever happens to it on the way. */
    @ApplicationScoped
    public static class Books {
        @Inject
        Ledger ledger;

        @Transactional
        @Idempotent(key = "#{event}", lease = "PT1S", maximumHold = "PT1S")
        public Receipt guarded(String event) throws SQLException {
            return booked(event);
        }

        @Transactional
        @Idempotent(key = "#{event}", lease = "PT1S", maximumHold = "PT1S", durability = Durability.VOLATILE)
        public Receipt inRedis(String event) throws SQLException {
            return booked(event);
        }

        @Transactional
        @Idempotent(key = "#{event}", lease = "PT1S", durability = Durability.CLAIMED)
        public Receipt claimed(String event) throws SQLException {
            return booked(event);
        }

        @Transactional
        public Receipt unguarded(String event) throws SQLException {
            return booked(event);
        }

        private Receipt booked(String event) throws SQLException {
            String entry = new Event(RoutedTenants.current().orElseThrow(), event).entry();
            Receipt receipt = new Receipt(ledger.add(entry), entry, BigDecimal.ONE);
            int whim = RANDOM.nextInt(100);
            if (whim < 5) {
                throw new IllegalStateException("The business failed after it had written");
            } else if (whim < 13) {
                cutNextCommit();
            } else if (whim < 16) {
                LockSupport.parkNanos(LONGER_THAN_A_LEASE.toNanos());
            }
            return receipt;
        }
    }

    ChaosRun(TestDatabase database, Guard guard) {
        this.guard = guard;
        CuttingDriver.reword(guard::reworded);
        boolean isRouted = database == TestDatabase.MARIADB;
        AgroalDataSource shared = JtaServer.cuttingPool(database.newUrl(), 60);
        this.application = Application.start(
                database,
                isRouted ? routed(database, shared) : shared,
                Map.of(
                        "idempotent.datasource",
                        "default",
                        "idempotent.redis.address",
                        redis.address(),
                        "idempotent.redis.timeout",
                        "PT0.1S"),
                Books.class,
                Ledger.class,
                isRouted ? RoutedTenants.Databases.class : RoutedTenants.Resolver.class);
        for (String tenant : isRouted ? List.of("north", "west") : List.of("north")) {
            RoutedTenants.as(tenant, () -> application.execute(Ledger.table(database)));
        }
        this.books = application.bean(Books.class);
    }

    private static AgroalDataSource routed(TestDatabase database, AgroalDataSource shared) {
        return new RoutedTenants()
                .add("north", shared)
                .add("south", shared)
                .add("west", JtaServer.cuttingPool(database.newUrl(), 30))
                .dataSource();
    }

    private static void cutNextCommit() {
        CuttingDriver.cutNextCommit(RANDOM.nextBoolean() ? CommitCuts.Cut.APPLIED : CommitCuts.Cut.NOT_APPLIED);
    }

    /** Lets everything happen for a while, then compares the ledger with the results. */
    List<String> violationsAfter(Duration length) throws Exception {
        long end = System.nanoTime() + length.toNanos();
        ConcurrentCalls.once(CHANNELS + 1, length.plus(PATIENCE.multipliedBy(2)), member -> {
            while (System.nanoTime() - end < 0) {
                if (member == CHANNELS) {
                    troubleRedis();
                } else {
                    deliver(next());
                }
            }
        });

        for (Event event : answers.keySet()) {
            deliver(event);
            long rows = RoutedTenants.as(
                    event.tenant(), () -> application.bean(Ledger.class).rows(event.entry()));
            boolean isOwn = answers.get(event).stream()
                    .allMatch(receipt -> receipt.order().equals(event.entry()));
            if (rows != 1 || answers.get(event).size() != 1 || !isOwn) {
                // The first is enough: without a guard, each further delivery is a booking that may take seconds.
                return List.of(event + ": " + rows + " bookings, answers " + answers.get(event));
            }
        }
        return List.of();
    }

    private void troubleRedis() {
        if (RANDOM.nextBoolean()) {
            redis.command("FLUSHALL");
        } else {
            redis.freeze();
            LockSupport.parkNanos(Duration.ofMillis(RANDOM.nextInt(50, 500)).toNanos());
            redis.thaw();
        }
        LockSupport.parkNanos(Duration.ofMillis(RANDOM.nextInt(50, 500)).toNanos());
    }

    /** Some at once, and now and then one of long ago. */
    private Event next() {
        long newest = deliveries.getAndIncrement() / AT_ONCE;
        boolean again = RANDOM.nextInt(5) == 0;
        long number = again ? RANDOM.nextLong(newest + 1) : newest;
        return new Event(TENANTS.get((int) (number % TENANTS.size())), "event " + number / TENANTS.size());
    }

    private void deliver(Event event) throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (System.nanoTime() - end < 0) {
            try {
                Receipt receipt = RoutedTenants.as(
                        event.tenant(), () -> RANDOM.nextInt(3) == 0 ? joined(event.name()) : book(event.name()));
                answers.computeIfAbsent(event, first -> ConcurrentHashMap.newKeySet())
                        .add(receipt);
                return;
            } catch (Exception repeated) {
                LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
            } finally {
                CuttingDriver.cutNothing();
            }
        }
        throw new AssertionError(event + " has had no answer for " + PATIENCE);
    }

    private Receipt book(String event) throws Exception {
        if (RANDOM.nextInt(50) == 0) {
            // Most often that of the reservation.
            cutNextCommit();
        }
        return switch (guard) {
            case NONE -> books.unguarded(event);
            case REDIS_ALONE -> books.inRedis(event);
            case SOUND -> event.hashCode() % 4 == 0 ? books.claimed(event) : books.guarded(event);
            default -> books.guarded(event);
        };
    }

    /** A result counts when the caller's own transaction has committed. */
    private Receipt joined(String event) throws Exception {
        UserTransaction transaction = com.arjuna.ats.jta.UserTransaction.userTransaction();
        transaction.begin();
        Receipt receipt;
        try {
            receipt = book(event);
            if (RANDOM.nextInt(5) == 0) {
                throw new IllegalStateException("The caller changes its mind");
            }
        } catch (Exception failure) {
            transaction.rollback();
            throw failure;
        }
        transaction.commit();
        return receipt;
    }

    @Override
    public void close() {
        CuttingDriver.reword(sql -> sql);
        application.close();
        redis.close();
    }
}
