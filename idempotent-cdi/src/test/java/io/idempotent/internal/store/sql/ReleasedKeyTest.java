// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

import io.idempotent.internal.protocol.store.ChildKeyUse;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;
import io.idempotent.testing.OnDatabases;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A node that has released a key takes it again without a read, on a database that allows it. Others may be faster. */
@OnDatabases
class ReleasedKeyTest extends AbstractSqlTest {
    private Digest key;

    @BeforeEach
    void chooseKey() {
        key = anyDigest();
    }

    @Test
    void freeKey_isTakenAgain_withAHigherFencingToken() throws Exception {
        Hold first = runLock(store);
        Hold second = runLock(store);
        Hold ofOtherNode = runLock(otherNode());
        Hold last = runLock(store);

        assertThat(List.of(first, second, ofOtherNode, last))
                .extracting(hold -> hold.fence().orElseThrow())
                .isSorted()
                .doesNotHaveDuplicates();
    }

    @Test
    void keyThatAnotherNodeHoldsByNow_isInProgress() throws Exception {
        runLock(store);
        Hold ofOtherNode = hold(otherNode().acquire(reservation(key)));

        assertThat(store.acquire(reservation(key))).isInstanceOf(Acquisition.InProgress.class);
        assertThat(store.completeApart(ofOtherNode, keep("done"))).isEqualTo(Transition.APPLIED);
    }

    @Test
    void keyThatHasSucceededByNow_isReplayed() throws Exception {
        runLock(store);
        store.completeApart(hold(otherNode().acquire(reservation(key))), keep("done"));

        assertThat(store.acquire(reservation(key))).isInstanceOf(Acquisition.Succeeded.class);
    }

    @Test
    void noteOfChildKeys_reachesTheNextAttempt() throws Exception {
        Reservation first = withPayload();
        Hold hold = runLock(store, first);
        ChildKeyUse use = ChildKeyUse.appended(
                        Optional.empty(),
                        Stream.of(
                                new ChildKeyUse.Entry(OptionalLong.of(7), true, first.fingerprint(), Optional.empty())))
                .orElseThrow();
        assertThat(store.recordUse(hold, use, RETENTION)).isEqualTo(Transition.APPLIED);

        assertThat(store.takeEarlierUse(hold(store.acquire(withPayload())))).contains(use);
    }

    private Reservation withPayload() {
        return new Reservation(
                key,
                fingerprint(1),
                Owner.fresh(),
                LEASE,
                RETENTION,
                reservation(key).origin());
    }

    @Test
    void keyWhoseRowIsPurged_orHasUsedAllAttempts_getsANewRow() throws Exception {
        runLock(store);
        fixture.clear();
        Hold afterPurge = runLock(store);
        server().execute("UPDATE idempotency_reservation SET attempt = " + Row.FencingToken.MAX_ATTEMPT);

        Row.FencingToken replaced = Row.FencingToken.of(runLock(store));

        assertThat(replaced.attempt()).isOne();
        assertThat(replaced.row()).isGreaterThan(Row.FencingToken.of(afterPurge).row());
    }

    private SqlStore otherNode() {
        return new SqlStore(fixture.database(SqlFixture.LONG_TIMEOUTS));
    }

    private Hold runLock(SqlStore node) throws Exception {
        return runLock(node, reservation(key));
    }

    private Hold runLock(SqlStore node, Reservation call) throws Exception {
        Hold hold = hold(node.acquire(call));
        server().inTransaction(
                        () -> assertThat(node.complete(hold, Completion.FREE)).isEqualTo(Transition.APPLIED));
        node.committed(hold, Completion.FREE);
        return hold;
    }
}
