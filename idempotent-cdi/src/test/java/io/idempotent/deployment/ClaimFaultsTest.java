// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.Recovery;
import io.idempotent.WhenInProgress;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What needs a reservation does not deploy as a claim. */
class ClaimFaultsTest {

    @ApplicationScoped
    @Transactional
    static class Claims {

        @Idempotent(key = "#{order}", durability = Durability.CLAIMED)
        void right(String order) {}

        @Transactional(TxType.REQUIRES_NEW)
        @Idempotent(key = "#{order}", durability = Durability.CLAIMED)
        void apart(String order) {}

        @Transactional(TxType.SUPPORTS)
        @Idempotent(key = "#{order}", durability = Durability.CLAIMED)
        void supports(String order) {}

        @Idempotent(key = "#{order}", durability = Durability.CLAIMED)
        CompletionStage<String> staged(String order) {
            return CompletableFuture.completedFuture(order);
        }

        @Idempotent(key = "#{order}", durability = Durability.CLAIMED, whenInProgress = WhenInProgress.WAIT)
        void waits(String order) {}

        @Idempotent(key = "#{order}", durability = Durability.CLAIMED, replayOn = ArithmeticException.class)
        void rejects(String order) {}

        @Idempotent(key = "#{order}", durability = Durability.CLAIMED, recovery = Recovery.RECONCILE)
        void reconciles(String order) {}
    }

    @Test
    void eachWrongMethod_isNamed() {
        assertThat(Refusal.of(Map.of("idempotent.datasource", "default"), Claims.class))
                .filteredOn(problem -> problem.contains("durability = CLAIMED"))
                .map(problem -> problem.replaceFirst("IDEMPOTENT-(\\d+) .*#(\\w+)\\(.*", "$1 $2"))
                .containsExactlyInAnyOrder(
                        "126 apart", "126 supports", "126 staged", "127 waits", "127 rejects", "127 reconciles");
    }
}
