// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import jakarta.transaction.Status;

import io.idempotent.Recovery;
import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;

/** Tests of the store on one database that stage what other threads and transactions do. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class AbstractSqlTest extends Samples {
    @Parameter
    protected TestDatabase database;

    protected SqlFixture fixture;
    protected SqlStore store;
    protected OtherThread other;

    @BeforeParameterizedClassInvocation(injectArguments = false)
    protected void start() {
        fixture = SqlFixture.start(database);
        store = new SqlStore(fixture.database(SqlFixture.SHORT_TIMEOUTS));
        prepare();
    }

    /** A subclass overrides this method for setup that runs once for each database. */
    protected void prepare() {}

    @AfterParameterizedClassInvocation(injectArguments = false)
    protected void stop() {
        fixture.close();
    }

    @BeforeEach
    protected void otherThread() {
        other = new OtherThread();
    }

    /** The locks of a transaction that a failed test left open would fail the next test, too. */
    @AfterEach
    protected void noOtherThread() throws Exception {
        try (OtherThread ended = other) {
            ended.runs(() -> {
                if (server().userTransaction().getStatus() != Status.STATUS_NO_TRANSACTION) {
                    server().userTransaction().rollback();
                }
            });
        }
    }

    protected JtaServer server() {
        return fixture.server();
    }

    protected Hold acquired(Digest digest) {
        return hold(store.acquire(reservation(digest), KeyHint.NEW));
    }

    public static Hold hold(Acquisition reply) {
        return ((Acquisition.Acquired) reply).hold();
    }

    protected Acquisition ask(Digest digest) {
        return store.acquire(reservation(digest), KeyHint.NEW);
    }

    public Renewal.Answer renewed(Hold hold) {
        return store.renew(List.of(renewal(hold))).get(0);
    }

    public static Renewal renewal(Hold hold) {
        return new Renewal(hold, LEASE);
    }

    /** Returns a digest that sorts by the given first byte. */
    public static Digest digest(int first) {
        byte[] bytes = new byte[Digest.LENGTH];
        bytes[0] = (byte) first;
        return new Digest(Bytes.of(bytes));
    }

    public static Duration timed(JtaServer.Action action) throws Exception {
        long start = System.nanoTime();
        action.run();
        return Duration.ofNanos(System.nanoTime() - start);
    }

    public static Reservation reservation(Digest digest) {
        return reservation(digest, new Reservation.Origin(Optional.of("tenant"), "operation", "key"));
    }

    public static Reservation reservation(Digest digest, Reservation.Origin origin) {
        return new Reservation(digest, fingerprint(1), Owner.fresh(), LEASE, RETENTION, origin);
    }

    public static Reservation reservation(Digest digest, Reservation.Origin origin, Recovery recovery) {
        return new Reservation(digest, fingerprint(1), Owner.fresh(), LEASE, RETENTION, origin, recovery);
    }

    public static SQLException error(String state, int code, String message) {
        return new SQLException(message, state, code);
    }
}
