// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.nesting;

import java.util.Map;
import java.util.concurrent.Callable;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.WhenSucceeded;
import io.idempotent.calls.Ledger;
import io.idempotent.testing.Application;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** An outer call does not become final while the credit that it has asked for is not booked. */
class UndoneInnerCallsTest {
    @ApplicationScoped
    static class Desk {
        @Inject
        Ledger ledger;

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "order", key = "#{id}")
        boolean order(String id, Callable<Boolean> credit) throws Exception {
            ledger.add("order");
            return credit.call();
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "lock", key = "#{id}", whenSucceeded = WhenSucceeded.RUN_AGAIN)
        void lock(String id, Callable<Boolean> credit) throws Exception {
            ledger.add("lock");
            credit.call();
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "job", key = "#{id}", period = "1h")
        void job(String id, Callable<Boolean> credit) throws Exception {
            ledger.add("job");
            credit.call();
        }
    }

    @ApplicationScoped
    static class Bank {
        @Inject
        Ledger ledger;

        @Inject
        IdempotencyContext context;

        @Transactional(value = TxType.REQUIRES_NEW, rollbackOn = Exception.class)
        @Idempotent(
                name = "credit",
                key = "#{id}",
                payload = {})
        boolean credit(String id, boolean isReady) throws Exception {
            ledger.add("credit");
            if (!isReady) {
                context.markNotDone();
            }
            return isReady;
        }
    }

    private static Application start(String suppressed) {
        Application application = Application.start(
                Map.of("idempotent.datasource", "default", "idempotent.suppress-checks", suppressed),
                Desk.class,
                Bank.class,
                Ledger.class);
        application.execute(Ledger.table(application.database()));
        return application;
    }

    @Test
    void outerCall_rollsBack_andItsRetryBooksTheCredit() throws Exception {
        try (Application application = start("")) {
            Desk desk = application.bean(Desk.class);
            Bank bank = application.bean(Bank.class);
            Ledger ledger = application.bean(Ledger.class);

            assertThatThrownBy(() -> desk.order("1", () -> bank.credit("1", false)))
                    .hasMessageContaining("IDEMPOTENT-343");
            assertThat(ledger.rows("order")).isZero();

            assertThat(desk.order("1", () -> bank.credit("1", true))).isTrue();
            assertThat(desk.order("1", () -> bank.credit("1", true))).isTrue();
            assertThat(ledger.rows("order")).isOne();
            assertThat(ledger.rows("credit")).isOne();
        }
    }

    @Test
    void outerCall_commits_ifItHasRetriedTheInnerOne_orWillRunAgain() throws Exception {
        try (Application application = start("")) {
            Desk desk = application.bean(Desk.class);
            Bank bank = application.bean(Bank.class);
            Ledger ledger = application.bean(Ledger.class);

            desk.order("1", () -> bank.credit("1", false) || bank.credit("1", true));
            desk.lock("2", () -> bank.credit("2", false));
            desk.job("3", () -> bank.credit("3", false));

            assertThat(ledger.rows("order")).isOne();
            assertThat(ledger.rows("lock")).isOne();
            assertThat(ledger.rows("job")).isOne();
        }
    }

    @Test
    void outerCallThatHandlesTheResult_suppressesTheCheck() throws Exception {
        try (Application application = start("order:343")) {
            Desk desk = application.bean(Desk.class);
            Bank bank = application.bean(Bank.class);

            assertThat(desk.order("1", () -> bank.credit("1", false))).isFalse();
            assertThat(application.bean(Ledger.class).rows("order")).isOne();
        }
    }
}
