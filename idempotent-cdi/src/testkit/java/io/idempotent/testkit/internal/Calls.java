// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit.internal;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

import io.idempotent.Recovery;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.SqlStore;
import io.idempotent.internal.store.sql.statement.TableNames;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;

import static io.idempotent.testkit.internal.Report.require;

/** The steps of idempotent calls, and of their methods, that the checks are made of. Thread-safe. */
final class Calls {
    /** Outlasts every check. */
    static final Duration LONG = Duration.ofDays(30);

    static final Bytes RESULT = Bytes.of(new byte[] {1, 2, 3});
    static final Completion DONE = completion(RESULT);

    private static final Reservation.Origin ORIGIN = new Reservation.Origin(Optional.empty(), "check", "key");

    private final SqlDatabase database;
    private final LocalTransactions transactions;
    private final AtomicInteger effects = new AtomicInteger();

    Calls(SqlDatabase database, LocalTransactions transactions) {
        this.database = database;
        this.transactions = transactions;
    }

    TableNames tables() {
        return database.tableNames();
    }

    String effectsTable() {
        return ScratchTables.effects(tables());
    }

    /** The store of another node, which has not met any key. */
    SqlStore node() {
        return new SqlStore(database);
    }

    <T> T inTransaction(Callable<T> work) throws Exception {
        return transactions.call(work);
    }

    /** Pauses to let the database's clock advance. */
    static void letPass(Duration time) throws InterruptedException {
        Thread.sleep(time.toMillis());
    }

    static Digest newKey() {
        ByteBuffer digest = ByteBuffer.allocate(Digest.LENGTH);
        ThreadLocalRandom.current().nextBytes(digest.array());
        return new Digest(Bytes.of(digest.array()));
    }

    static Reservation call(Digest key) {
        return call(key, LONG);
    }

    static Reservation call(Digest key, Duration lease) {
        return new Reservation(key, Fingerprint.NONE, Owner.fresh(), lease, LONG, ORIGIN);
    }

    static Reservation reconciledCall(Reservation.Origin origin, Duration lease) {
        return new Reservation(newKey(), Fingerprint.NONE, Owner.fresh(), lease, LONG, origin, Recovery.RECONCILE);
    }

    static Completion completion(Bytes result) {
        return Completion.keep(result, LONG, Optional.empty());
    }

    Hold reserve(Reservation call) {
        return expect(Acquisition.Acquired.class, node().acquire(call), "A call with a free key")
                .hold();
    }

    Hold claim(Reservation call) {
        return expect(Acquisition.Acquired.class, node().claim(call, DONE), "A claim of a free key")
                .hold();
    }

    static <T extends Acquisition> T expect(Class<T> expected, Acquisition reply, String what) {
        require(
                expected.isInstance(reply),
                what + " got " + describe(reply) + " instead of " + expected.getSimpleName());
        return expected.cast(reply);
    }

    static void expectApplied(Transition reply, String what) {
        require(
                reply.equals(Transition.APPLIED),
                what + " failed: " + reply.cause().map(Report::describe).orElse(reply.toString()));
    }

    static String describe(Acquisition reply) {
        return reply instanceof Acquisition.Refused rejected
                ? rejected.why()
                        + rejected.cause()
                                .map(cause -> " [" + Report.describe(cause) + "]")
                                .orElse("")
                : reply.getClass().getSimpleName();
    }

    /** A number under which no effect has been written. */
    int newEffect() {
        return effects.incrementAndGet();
    }

    /** Writes business data, in the transaction of the calling thread. */
    void write(int effect) throws SQLException {
        try (Connection connection = transactions.connection();
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO " + effectsTable() + " (effect) VALUES (?)")) {
            insert.setInt(1, effect);
            insert.executeUpdate();
        }
    }

    int timesWritten(int effect) throws SQLException {
        return timesWritten().getOrDefault(effect, 0);
    }

    /** How often each effect has been committed. */
    Map<Integer, Integer> timesWritten() throws SQLException {
        try (Connection connection = transactions.connection();
                PreparedStatement query = connection.prepareStatement("SELECT effect FROM " + effectsTable());
                ResultSet rows = query.executeQuery()) {
            Map<Integer, Integer> times = new HashMap<>();
            while (rows.next()) {
                times.merge(rows.getInt(1), 1, Integer::sum);
            }
            return times;
        }
    }

    long number(String query, Object value) throws SQLException {
        try (Connection connection = transactions.connection();
                PreparedStatement statement = connection.prepareStatement(query)) {
            statement.setObject(1, value);
            try (ResultSet row = statement.executeQuery()) {
                require(row.next(), "A committed row is missing");
                return row.getLong(1);
            }
        }
    }
}
