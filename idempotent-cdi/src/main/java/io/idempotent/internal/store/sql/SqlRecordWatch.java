// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Supplier;

import io.idempotent.internal.protocol.store.RecordWatch;
import io.idempotent.internal.protocol.store.TransactionGuard.Written;
import io.idempotent.internal.store.sql.Row.State;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;

/** Reads a key's row for a duplicate that runs inside a transaction. */
record SqlRecordWatch(SqlStore store) implements RecordWatch {

    @Override
    public Optional<Sighting> read(Reservation reservation) {
        SqlDatabase database = store.database();
        try {
            return Optional.of(database.read(session -> database.dialect().read(session, reservation.digest()))
                    .map(row -> sighting(row, reservation))
                    .orElseGet(Sighting.Free::new));
        } catch (Exception failure) {
            RedactedSqlError.log(System.Logger.Level.DEBUG, "The record of a first call could not be read", failure);
            return Optional.empty();
        }
    }

    private static Sighting sighting(Row row, Reservation reservation) {
        if (row.state().isReleased()) {
            return new Sighting.Released(row.owner(), row.state().committed());
        }
        return row.canBeTakenOver() ? new Sighting.Free() : new Sighting.Taken(row.replyTo(reservation));
    }

    @Override
    public Acquisition claimAfter(Owner released, Reservation reservation, Completion presumed) {
        return store.claim(new Claim(reservation, presumed, true, false, Optional.of(released), () -> {}, false));
    }

    @Override
    public boolean isCompletedInSnapshot(Digest digest) {
        return checkInCallersTransaction(session -> store.database()
                .dialect()
                .read(session, digest)
                .filter(row -> row.state() == State.SUCCEEDED && !row.canBeTakenOver())
                .isPresent());
    }

    @Override
    public boolean blocksFirstCall() {
        return checkInCallersTransaction(store.database().dialect()::holdsReadLocks);
    }

    @Override
    public <T> T awaiting(Digest digest, Supplier<T> call) {
        return store.database().awaitedKeys().during(digest, call);
    }

    /** Leaves a row alone if its completion was undone. Other checks decide whether the transaction may commit then. */
    @Override
    public boolean restartRetention(Hold hold, Completion completion) {
        return new SqlTransactionGuard(store.database())
                .askAtCommit(session -> store.database().dialect().findCompletion(session, hold) == Written.PRESENT
                        && session.update(SqlStatement.COMPLETE_CLAIM, SqlStore.parameters(hold, completion)) == 1)
                .orElse(false);
    }

    private boolean checkInCallersTransaction(Session.SqlFunction<Session, Boolean> check) {
        try {
            return store.database().inCallersTransaction(check);
        } catch (SQLException failure) {
            throw new IllegalStateException(
                    "The database failed a check of the transaction",
                    store.database().reported(failure));
        }
    }
}
