// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.time.Duration;

import io.idempotent.internal.protocol.store.InPlaceClaims;
import io.idempotent.internal.store.sql.Row.FencingToken;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Reservation;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What a node knows of a lock's row decides how it claims that lock. The pool has the level REPEATABLE READ, at which a
 * claim leaves some rows to a second connection.
 */
@OnDatabases(TestDatabase.MARIADB)
class InPlaceClaimsTest extends AbstractSqlTest {
    private Digest digest;

    @BeforeEach
    void chooseKey() {
        digest = anyDigest();
    }

    private InPlaceClaims claims() {
        return store.watch().inPlaceClaims().orElseThrow();
    }

    private Acquisition claimAndCommit(Duration retention) throws Exception {
        Reservation usual = reservation(digest);
        Reservation lock =
                new Reservation(digest, usual.fingerprint(), usual.owner(), usual.lease(), retention, usual.origin());
        server().userTransaction().begin();
        Acquisition reply = claims().claimLock(lock);
        server().userTransaction().commit();
        store.committed(lock.hold(), Completion.FREE);
        return reply;
    }

    @Test
    void preparedRow_isReplacedByTheNextReservation() {
        Hold earlier = acquired(digest);
        store.release(earlier);

        claims().prepare(reservation(digest));

        assertThat(FencingToken.of(acquired(digest)).row())
                .isGreaterThan(FencingToken.of(earlier).row());
    }

    /** Only the claim of a remembered row gets past the missing mark of retirement. */
    @ParameterizedTest
    @CsvSource({"PT1H, true", "PT0.001S, false"})
    void knownRow_isUsedOnlyDuringItsRetention(Duration retention, boolean isUsed) throws Exception {
        assertThat(claimAndCommit(retention)).isInstanceOf(Acquisition.Acquired.class);
        Eventually.pause(Duration.ofMillis(5));
        server().execute("UPDATE idempotency_reservation SET attempt = 1");

        assertThat(claimAndCommit(retention) instanceof Acquisition.Acquired).isEqualTo(isUsed);
    }

    /** A rejected insert would lock the row's entry in the index of the digests. */
    @Test
    void keyThatThisNodeHasReserved_isNotInserted() throws Exception {
        Hold earlier = acquired(digest);
        store.release(earlier);
        store.committed(earlier, Completion.FREE);
        String lockEntry = "SELECT COUNT(*) FROM idempotency_reservation WHERE digest = ? FOR UPDATE SKIP LOCKED";

        server().inTransaction(() -> {
            assertThat(claims().claimLock(reservation(digest))).isInstanceOf(Acquisition.InProgress.class);
            long unlocked = server().newTransaction()
                    .call(() ->
                            server().number(lockEntry, (Object) digest.value().toArray()));
            assertThat(unlocked).isOne();
        });
    }
}
