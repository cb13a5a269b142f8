// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.testkit;

import cookbook.Confirmations;
import cookbook.Mailer;
import cookbook.remote.PayoutProvider;
import cookbook.remote.Payouts;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.Retries;
import org.junit.jupiter.api.Test;

@IdempotentTest
class RetrySafetyTest {
    @Test
    void payout_isSafeToRetry(Payouts payouts, PayoutProvider provider) throws Exception {
        Retries.assertSafe(
                () -> payouts.payOut("I-1", 100), () -> provider.payouts().size());
    }

    @Test
    void confirmation_isSafeToRetry(Confirmations confirmations, Mailer mailer) throws Exception {
        Retries.assertSafe(
                () -> confirmations.confirm("SO-7"), () -> mailer.sent().size());
    }
}
