// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.batches;

import java.util.Map;

import io.idempotent.calls.StoreKind;
import io.idempotent.testkit.Deliveries;
import io.idempotent.testkit.TestRecords;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Batches in an application's own tests. */
@Tag("slow")
class MemoryBatchTest extends CallResultsContract {
    @BeforeAll
    void start() {
        application = StoreKind.MEMORY.deploy(settings(Map.of()), BEANS).application();
    }

    @AfterAll
    void stop() {
        application.close();
    }

    @Test
    void testKit_deliversABatch_andForgetsOneOfItsKeys() throws Exception {
        Deliveries.assertOnce(() -> batch("a", "b"), () -> rows() / 2);

        TestRecords.forget(book.name(), "b");

        assertThat(batch("a", "b")).containsExactly("b");
    }
}
