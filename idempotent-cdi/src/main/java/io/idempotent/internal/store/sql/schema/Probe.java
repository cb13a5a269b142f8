// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;

import io.idempotent.internal.store.sql.Row;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.StatementDialect.Fault;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;

/** Helper methods for the startup checks that write test rows. */
final class Probe {
    static final Duration SHORT = Duration.ofMinutes(1);

    /** The operation name in the test rows. */
    static final String OPERATION = "enlistment probe";

    private Probe() {}

    /**
     * Runs checks, and retries them if the database rolls them back because of other transactions. Such a rollback says
     * nothing about the datasource.
     */
    static <T> T retrying(SqlDatabase database, Callable<T> checks) throws Exception {
        return database.retrying(
                failure -> Set.of(Fault.TRANSIENT, Fault.ROLLED_BACK).contains(database.fault(failure)), checks);
    }

    /** Returns a reservation for a random key that no real call has. */
    static Reservation reservation() {
        byte[] digest = new byte[Digest.LENGTH];
        new SecureRandom().nextBytes(digest);
        return new Reservation(
                new Digest(Bytes.of(digest)),
                Fingerprint.NONE,
                Owner.fresh(),
                SHORT,
                SHORT,
                new Reservation.Origin(Optional.empty(), OPERATION, "probe"));
    }

    /** Returns the parameters of {@link SqlStatement#RESERVE} for a reservation. */
    static Parameters values(Reservation reservation) {
        return Row.parameters(reservation).and("min_expiry", 0L).and("usable_until", Long.MAX_VALUE);
    }
}
