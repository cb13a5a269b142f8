// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.util.Map;

import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.calls.Ledger;
import io.idempotent.testing.Application;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A call that runs after another one in its transaction. */
class CallsWithinCallsTest {
    private static Application start() {
        Application application = Application.start(Map.of("idempotent.datasource", "default"), Ledger.class);
        application.execute(Ledger.table(application.database()));
        return application;
    }

    /** docs/reference/compatibility.md: a record or call without a payload matches any. */
    @Test
    void callWithAPayload_matchesOneWithoutInTheSameTransaction() throws Exception {
        try (Application application = start()) {
            Ledger ledger = application.bean(Ledger.class);
            Idempotency idempotency = application.bean(Idempotency.class);
            IdempotentOperation<Void> weigh = idempotency.operation("weigh").build();

            idempotency.operation("tour").build().key("T-2").run(() -> {
                weigh.key("P-90").run(() -> ledger.add("P-90"));
                weigh.key("P-90").payload("12 kg").run(() -> ledger.add("P-90"));
            });

            assertThat(ledger.rows("P-90")).isEqualTo(1);
        }
    }
}
