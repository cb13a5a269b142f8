// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.sql.SQLException;
import java.util.Map;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotency;
import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.Recovery;
import io.idempotent.calls.Ledger;
import io.idempotent.testing.Application;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A call that runs within another call, or after another one in its transaction. */
class CallsWithinCallsTest {
    @ApplicationScoped
    static class Parcels {
        @Inject
        Ledger ledger;

        @Inject
        IdempotencyContext context;

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "scan-parcel", key = "#{parcel}")
        String scan(String parcel, boolean isKnown) throws SQLException {
            if (!isKnown) {
                context.markNotDone();
                return "retry";
            }
            ledger.add(parcel);
            return "ok";
        }
    }

    @ApplicationScoped
    static class Inbox {
        @Inject
        Parcels parcels;

        @Idempotent(name = "carrier-message", key = "#{message}", recovery = Recovery.RETRY)
        String receive(String message, String parcel, boolean isKnown) throws SQLException {
            return parcels.scan(parcel, isKnown);
        }
    }

    private static Application start() {
        Application application =
                Application.start(Map.of("idempotent.datasource", "default"), Ledger.class, Parcels.class, Inbox.class);
        application.execute(Ledger.table(application.database()));
        return application;
    }

    @Test
    void resultOfAnInnerCallThatIsNotDone_isNotReplayedInSilence() throws Exception {
        try (Application application = start();
                LogBook log = LogBook.open()) {
            Inbox inbox = application.bean(Inbox.class);

            assertThat(inbox.receive("M-4", "P-88", false)).isEqualTo("retry");
            String redelivery = inbox.receive("M-4", "P-88", true);

            assertThat(redelivery.equals("ok") || log.warnings().toString().contains("markNotDone"))
                    .as("the redelivery runs, or a warning names markNotDone; it got '%s'", redelivery)
                    .isTrue();
        }
    }

    /** docs/compatibility.md: a record or call without a payload matches any. */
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
