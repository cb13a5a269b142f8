// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.batches;

import java.util.Map;

import io.idempotent.Durability;
import io.idempotent.calls.StoreKind;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Batches beside single calls that go through Redis. */
@Tag("slow")
class TieredBatchTest extends CallResultsContract {
    private StoreKind.Deployed deployed;

    @BeforeAll
    void start() {
        deployed = StoreKind.TIERED.deploy(settings(Map.of()), BEANS);
        application = deployed.application();
    }

    @AfterAll
    void stop() {
        deployed.close();
    }

    @Test
    void durableBatch_leavesNothingInRedis() throws Exception {
        deployed.redis().orElseThrow().command("FLUSHALL");

        batch("a", "b");

        assertThat(deployed.redis().orElseThrow().command("DBSIZE")).containsExactly("0");
    }

    @Test
    void volatileBatch_isRecordedInRedis_ifItCommits() throws Exception {
        book = builder().durability(Durability.VOLATILE).build();
        assertThatThrownBy(() -> batch(
                        order -> {
                            throw new Exception("checked");
                        },
                        "a",
                        "b"))
                .hasMessage("checked");

        assertThat(batch("a", "b", "a")).containsExactly("a", "b");
        single("b");
        assertThat(rows()).isEqualTo(2);
    }
}
