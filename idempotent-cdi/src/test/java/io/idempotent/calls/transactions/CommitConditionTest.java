// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.internal.protocol.CommitCondition;
import io.idempotent.internal.tx.JtaTransaction;
import io.idempotent.testing.Application;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A transaction that cannot commit gets no record of a success, which a failed rollback would leave behind. */
class CommitConditionTest {
    @ApplicationScoped
    static class Desk {
        @Inject
        TransactionSynchronizationRegistry registry;

        @Transactional
        @Idempotent(
                key = "#{order}",
                payload = {})
        String pay(String order, Runnable check) {
            new CommitCondition(check).addTo(new JtaTransaction(registry, registry.getTransactionKey()));
            return "paid";
        }
    }

    @Test
    void condition_isCheckedBeforeTheRecord_andAgainAtTheCommit() {
        try (Application application = Application.start(Map.of("idempotent.datasource", "default"), Desk.class)) {
            Desk desk = application.bean(Desk.class);
            List<String> states = new ArrayList<>();
            Runnable readState = () -> states.add(application.text("SELECT state FROM idempotency_reservation"));

            assertThatThrownBy(() -> desk.pay("SO-7", () -> {
                        readState.run();
                        throw new IllegalStateException("closed");
                    }))
                    .hasMessage("closed");
            assertThat(states).containsExactly("P");

            states.clear();
            assertThat(desk.pay("SO-7", readState)).isEqualTo("paid");
            assertThat(states).containsExactly("P", "S");
        }
    }
}
