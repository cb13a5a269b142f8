// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;

import io.idempotent.internal.protocol.store.InPlaceClaims;
import io.idempotent.internal.protocol.store.Sighting;
import io.idempotent.internal.store.sql.Row.FencingToken;
import io.idempotent.internal.tx.ContainerTransactions;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A reservation meets a retired row, whose index entry a rejected insert has locked in an open transaction. */
@OnDatabases(TestDatabase.MARIADB)
class RowReplacementTest extends AbstractSqlTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void row_isReplacedIfThatTransactionEndsSoon_andIsOtherwiseReinstated(boolean endsSoon) throws Exception {
        Digest digest = anyDigest();
        Hold earlier = acquired(digest);
        store.release(earlier);
        store.watch().inPlaceClaims().orElseThrow().prepare(reservation(digest));
        InPlaceClaims otherNode = new SqlStore(fixture.database(server().newTransaction()))
                .watch()
                .inPlaceClaims()
                .orElseThrow();
        other.runs(() -> {
            server().userTransaction().begin();
            assertThat(otherNode.claimSighted(
                            new Sighting.Free(Optional.empty()), reservation(digest), Completion.FREE))
                    .as("the reply to a rejected insert")
                    .isEmpty();
        });
        AtomicBoolean isOpen = new AtomicBoolean(true);
        JtaServer.Action end = () -> {
            if (isOpen.getAndSet(false)) {
                other.runs(() -> server().userTransaction().rollback());
            }
        };
        ContainerTransactions transactions = new ContainerTransactions() {
            @Override
            public <T> T call(Callable<T> work) throws Exception {
                T result = server().newTransaction().call(work);
                if (endsSoon && isReplacing()) {
                    end.run();
                }
                return result;
            }
        };

        Hold next;
        List<String> logged;
        try (LogBook log = LogBook.open()) {
            next = hold(new SqlStore(fixture.database(transactions)).acquire(reservation(digest)));
            logged = log.said();
        }

        end.run();
        assertThat(logged)
                .filteredOn(line -> line.contains("the row is reinstated"))
                .hasSize(endsSoon ? 0 : 1);
        assertThat(FencingToken.of(next).row() != FencingToken.of(earlier).row())
                .isEqualTo(endsSoon);
        assertThat(next.fence().orElseThrow()).isGreaterThan(earlier.fence().orElseThrow());
    }

    private static boolean isReplacing() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(RowReplacement.class.getName())));
    }
}
