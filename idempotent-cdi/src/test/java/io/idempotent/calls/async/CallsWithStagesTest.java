// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.async;

import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.Recovery;
import io.idempotent.calls.Ledger;
import io.idempotent.testing.Application;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Asynchronous methods where they meet transactions. */
class CallsWithStagesTest {
    @ApplicationScoped
    static class Refunds {
        @Inject
        Ledger ledger;

        @Inject
        TransactionSynchronizationRegistry transaction;

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "refund", key = "#{number}", recovery = Recovery.RETRY)
        CompletionStage<String> refund(String number, boolean meetsConflict) throws SQLException {
            ledger.add(number);
            if (meetsConflict) {
                // JPA does this for an exception that the method catches.
                transaction.setRollbackOnly();
            }
            return CompletableFuture.completedFuture("refunded");
        }
    }

    @Test
    void redeliveryAfterARollback_isBooked() throws Exception {
        try (Application application =
                Application.start(Map.of("idempotent.datasource", "default"), Ledger.class, Refunds.class)) {
            application.execute(Ledger.table(application.database()));
            Refunds refunds = application.bean(Refunds.class);

            Throwable first = catchThrowable(
                    () -> refunds.refund("RF-31", true).toCompletableFuture().get());
            refunds.refund("RF-31", false).toCompletableFuture().get();

            assertThat(application.bean(Ledger.class).rows("RF-31")).isEqualTo(1);
            assertThat(first).as("the call that rolled back must fail").isNotNull();
        }
    }
}
