// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

import io.idempotent.internal.server.payara.PayaraPoolLimits;
import io.idempotent.testing.Eventually;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class PoolShareTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final PayaraPoolLimits FOUR = new PayaraPoolLimits(4, Optional.of(Duration.ofMillis(20)));

    private final PoolShare share = new PoolShare();

    @Test
    void callsThatHoldAllButTwoConnections_letTheNextFailAfterThePoolsTimeout() {
        assertThat(enterOnNewThread("first", FOUR)).succeedsWithin(PATIENCE);
        assertThat(enterOnNewThread("second", FOUR)).succeedsWithin(PATIENCE);

        assertThatThrownBy(() -> share.enter("third", FOUR))
                .isInstanceOf(SQLException.class)
                .hasMessageContainingAll("2 of the pool's 4", "Enlarge the pool");
    }

    @Test
    void waitingCall_entersWhenAnotherLeaves_evenInAPoolOfOne() throws SQLException {
        PayaraPoolLimits one = new PayaraPoolLimits(1, Optional.empty());
        share.enter("first", one);
        FutureTask<String> second = entering("second", one);
        Thread waiting = Thread.ofPlatform().start(second);
        Eventually.holds(PATIENCE, () -> waiting.getState() == Thread.State.TIMED_WAITING);

        share.leave("first");

        assertThat(second).succeedsWithin(PATIENCE);
    }

    @Test
    void innerCall_takesOneSpareConnection_andLeavesTheLast() throws SQLException {
        assertThat(enterOnNewThread("other", FOUR)).succeedsWithin(PATIENCE);
        share.enter("outer", FOUR);
        share.enter("inner", FOUR);
        share.leave("inner");
        assertThat(enterOnNewThread("other's inner", new PayaraPoolLimits(5, Optional.empty())))
                .succeedsWithin(PATIENCE);

        assertThatThrownBy(() -> share.enter("inner", FOUR)).hasMessageContaining("3 of the pool's 4");
    }

    private Future<String> enterOnNewThread(String transaction, PayaraPoolLimits limits) {
        FutureTask<String> task = entering(transaction, limits);
        Thread.ofPlatform().start(task);
        return task;
    }

    private FutureTask<String> entering(String transaction, PayaraPoolLimits limits) {
        return new FutureTask<>(() -> {
            share.enter(transaction, limits);
            return transaction;
        });
    }
}
