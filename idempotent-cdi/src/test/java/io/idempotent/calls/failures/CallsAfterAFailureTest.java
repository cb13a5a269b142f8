// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.failures;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.IdempotencyException;
import io.idempotent.Idempotent;
import io.idempotent.Refusal;
import io.idempotent.WhenSucceeded;
import io.idempotent.calls.StoreKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A consumer acknowledges "already succeeded". A call that failed must not be reported so. */
@Tag("slow")
class CallsAfterAFailureTest {
    static class AccountClosed extends Exception {
        private static final long serialVersionUID = 1L;
    }

    @ApplicationScoped
    static class Payouts {
        @Transactional(dontRollbackOn = AccountClosed.class)
        @Idempotent(name = "payout", key = "#{number}", whenSucceeded = WhenSucceeded.REJECT)
        void pay(String number) throws AccountClosed {
            throw new AccountClosed();
        }
    }

    @Test
    void duplicateOfAFailureThatCommitted_isRejectedAsFailed() {
        try (StoreKind.Deployed on = StoreKind.SQL.deploy(Payouts.class)) {
            Payouts payouts = on.bean(Payouts.class);
            assertThatThrownBy(() -> payouts.pay("PO-6")).isInstanceOf(AccountClosed.class);

            assertThatThrownBy(() -> payouts.pay("PO-6"))
                    .isInstanceOfSatisfying(
                            IdempotencyException.class,
                            rejection -> assertThat(rejection.refusal()).isEqualTo(Refusal.FAILED));
        }
    }
}
