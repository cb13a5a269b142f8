// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.time.Duration;
import java.util.List;

import io.idempotent.InDoubtException;
import io.idempotent.testkit.Deliveries;
import io.idempotent.testkit.Retries;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** These single stories run with the library's own scan for calls in doubt. */
class CheckoutTest extends WithSimulatedProvider {
    @BeforeEach
    void placeOrder() {
        orders.place("SO-7", 100);
    }

    @Test
    void payment_isSafeToRetry() throws Exception {
        Retries.assertSafe(
                () -> checkout.pay("SO-7", "visa"),
                () -> provider.paidCharges("SO-7").size(),
                () -> ledger.entries("SO-7").size());
    }

    @Test
    void lostResponse_isOneChargeAndOneRow() throws Exception {
        remote.nextRequest(Fault.LOST_RESPONSE);
        assertThrows(ProviderException.class, () -> checkout.pay("SO-7", "visa"));

        // The call is in doubt. Deliveries retries until the reconciler has decided.
        Deliveries.inTurn(2, () -> checkout.pay("SO-7", "amex"));

        assertEquals(1, provider.paidCharges("SO-7").size());
        assertEquals(1, ledger.entries("SO-7").size());
    }

    @Test
    void lostRequest_blocksOtherCardsForTheLongestDelay() throws Exception {
        remote.nextRequest(Fault.LOST_REQUEST);
        assertThrows(ProviderException.class, () -> checkout.pay("SO-7", "visa"));
        assertThrows(InDoubtException.class, () -> checkout.pay("SO-7", "amex"));

        letPass(Duration.ofMinutes(11));
        Deliveries.assertOnce(
                () -> checkout.pay("SO-7", "amex"),
                () -> provider.paidCharges("SO-7").size());
        assertEquals(List.of(100L), booked("SO-7"));
    }

    @Test
    void abandonedChallenge_isCancelledWithoutARequest() {
        checkout.pay("SO-7", "secure");
        letPass(Duration.ofMinutes(31));

        await().atMost(Duration.ofMinutes(1))
                .until(() -> provider.challenges("SO-7").isEmpty());
        assertEquals(Status.PAID, checkout.pay("SO-7", "visa").status());
    }

    @Test
    void callersRollback_keepsTheChargeAndItsRow() throws Exception {
        Deliveries.crashBeforeCommit(() -> checkout.pay("SO-7", "visa"));

        assertEquals(List.of(100L), booked("SO-7"));
        assertEquals("pi_1", checkout.pay("SO-7", "amex").id());
        assertEquals(1, provider.paidCharges("SO-7").size());
    }

    @Test
    void lateRefund_doesNotBookThePaymentAgain() throws Exception {
        Charge charge = checkout.pay("SO-7", "visa");
        letPass(Duration.ofDays(40));
        provider.refundInDashboard(charge.id(), 20);
        Callbacks.deliver(callbacks, provider.latestCallback());

        assertEquals(List.of(100L, -20L), booked("SO-7"));
    }
}
