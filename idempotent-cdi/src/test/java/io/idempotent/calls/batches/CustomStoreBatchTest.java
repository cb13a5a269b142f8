// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.batches;

import io.idempotent.calls.StoreKind;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Batches on the application's own store, which claims their keys one by one. */
@Tag("slow")
class CustomStoreBatchTest extends CallResultsContract {
    @BeforeAll
    void start() {
        application = StoreKind.CUSTOM.deploy(BEANS).application();
    }

    @AfterAll
    void stop() {
        application.close();
    }
}
