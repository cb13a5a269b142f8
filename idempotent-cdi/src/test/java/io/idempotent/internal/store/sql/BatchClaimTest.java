// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import io.idempotent.spi.Acquisition;
import io.idempotent.testing.OnDatabases;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@OnDatabases
class BatchClaimTest extends AbstractSqlTest {
    private List<Class<?>> claimAll(int... keys) {
        return store
                .claimAll(
                        IntStream.of(keys)
                                .mapToObj(key -> reservation(digest(key)))
                                .toList(),
                        keep("done"))
                .stream()
                .<Class<?>>map(Object::getClass)
                .toList();
    }

    @Test
    void eachKey_getsTheReplyOfASingleClaim() throws Exception {
        server().inTransaction(() -> claimAll(2));
        store.release(acquired(digest(3)));

        server().inTransaction(() -> assertThat(claimAll(1, 2, 3))
                .containsExactly(Acquisition.Acquired.class, Acquisition.Succeeded.class, Acquisition.Acquired.class));

        assertThat(List.of(ask(digest(1)), ask(digest(3)))).hasOnlyElementsOfType(Acquisition.Succeeded.class);
    }

    @Test
    void reservedKey_isInProgress() throws Exception {
        acquired(digest(21));

        server().inTransactionThatRollsBack(
                        () -> assertThat(claimAll(21, 22)).containsExactly(Acquisition.InProgress.class));
    }

    @Test
    void nodeThatUsesNoMigration_claimsBatches() throws Exception {
        SqlDatabase unmigrated = fixture.database(SqlFixture.SHORT_TIMEOUTS);
        unmigrated.useOnly(Set.of());
        server().inTransaction(() -> claimAll(31));

        server().inTransaction(() -> assertThat(new SqlStore(unmigrated)
                        .claimAll(List.of(reservation(digest(31)), reservation(digest(32))), keep("done")))
                .<Class<?>>map(Object::getClass)
                .containsExactly(Acquisition.Succeeded.class, Acquisition.Acquired.class));
    }

    /** Otherwise two batches could each claim a key that the other one needs. */
    @Test
    void batchThatMeetsAnotherOne_takesNoLaterKey() throws Exception {
        other.runs(() -> {
            server().userTransaction().begin();
            claimAll(12);
        });

        server().inTransactionThatRollsBack(() -> {
            assertThat(claimAll(11, 12, 13)).containsExactly(Acquisition.Acquired.class, Acquisition.InProgress.class);
            assertThat(other.does(() -> claimAll(13))).containsExactly(Acquisition.Acquired.class);
        });
    }
}
