// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.math.BigDecimal;
import java.util.Map;

import jakarta.inject.Inject;

import io.idempotent.testkit.Retries;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import org.junit.jupiter.api.Test;

@QuarkusTest
@TestProfile(TransferDeskTest.WithoutKafka.class)
class TransferDeskTest {
    @Inject
    TransferDesk desk;

    @Inject
    Ledger ledger;

    @Test
    void transfer_isSafeToRedeliver() throws Exception {
        Retries.assertSafe(() -> desk.book(new Transfer("T-1", BigDecimal.TEN)), () -> ledger.rows("T-1"));
    }

    public static class WithoutKafka implements QuarkusTestProfile {
        @Override
        public Map<String, String> getConfigOverrides() {
            return Map.of(
                    "quarkus.http.test-port",
                    "0",
                    "mp.messaging.outgoing.producer.enabled",
                    "false",
                    "mp.messaging.incoming.transfers.enabled",
                    "false",
                    "mp.messaging.incoming.alerts.enabled",
                    "false",
                    "mp.messaging.incoming.bulk.enabled",
                    "false",
                    "mp.messaging.outgoing.bulk-failed.enabled",
                    "false",
                    "mp.messaging.outgoing.orders.enabled",
                    "false");
        }
    }
}
