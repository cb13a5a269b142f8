// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.call;

import java.util.Optional;

import io.idempotent.internal.protocol.store.InPlaceClaims;
import io.idempotent.internal.protocol.store.InPlaceClaims.SnapshotRule;
import io.idempotent.internal.protocol.store.RecordWatch.OldRow;
import io.idempotent.internal.protocol.store.RecordWatch.Sighting;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A waiting lock's first try, if every claim finds something else than the read before it has found. */
class LockClaimsTest {

    @Test
    void rowThatOtherCallsKeepReplacing_isAwaitedWithoutBeginningASnapshot() {
        Sighting released = new Sighting.Released(new OldRow(1, Owner.fresh()), true);

        assertThat(claimAfterSeeing(released)).isInstanceOf(Acquisition.InProgress.class);
    }

    /** Only the caller's transaction can see a row that it has inserted itself. */
    @Test
    void rowThatNoOtherConnectionFinds_isReadInTheCallersTransaction() {
        assertThat(claimAfterSeeing(new Sighting.Free(Optional.empty()))).isInstanceOf(Acquisition.Acquired.class);
    }

    private static Acquisition claimAfterSeeing(Sighting seen) {
        StagedApplication application = StagedApplication.onDatabase();
        ((StagedDatabase) application.store).inPlaceClaims = Optional.of(new MissingClaims(seen));
        return new LockClaims(new RecordReads(Runnable::run, application.ticker::advance, application.ticker)).claimToWait(application.call(1), Owner.fresh(), () -> {
            throw new AssertionError("The database claims in place");
        });
    }

    /** Gets the key only by a read in the caller's transaction. */
    private record MissingClaims(Sighting sighting) implements InPlaceClaims {
        @Override
        public Optional<Sighting> prepare(Reservation reservation) {
            return Optional.of(sighting);
        }

        @Override
        public boolean expectsRow(Digest digest) {
            return true;
        }

        @Override
        public boolean blocksHolder() {
            return false;
        }

        @Override
        public Optional<Acquisition> claimLock(Reservation reservation, SnapshotRule rule) {
            return Optional.empty();
        }

        @Override
        public Optional<Acquisition> claimSighted(
                Sighting seen, Reservation reservation, Completion presumed, SnapshotRule rule) {
            return Optional.empty();
        }

        @Override
        public Acquisition claimAfterReading(Reservation reservation, SnapshotRule rule) {
            return new Acquisition.Acquired(reservation.hold(), false);
        }
    }
}
