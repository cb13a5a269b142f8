// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.time.Duration;
import java.util.List;

import io.idempotent.InDoubtException;
import io.idempotent.testkit.Deliveries;
import io.idempotent.testkit.TestRecords;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** These single stories run with the library's own scan for calls in doubt. */
class CheckoutTest extends WithSimulatedProvider {
    @BeforeEach
    void placeOrder() {
        orders.place("SO-7", 100);
    }

    @Test
    void lostResponse_isOneChargeAndOneRow() throws Exception {
        provider.nextRequest(SimulatedProvider.Network.LOSES_RESPONSE);
        assertThrows(ProviderException.class, () -> checkout.pay("SO-7", "visa"));

        // The call is in doubt. Deliveries retries until the reconciler has decided.
        Deliveries.inTurn(2, () -> checkout.pay("SO-7", "amex"));

        assertEquals(1, provider.paidCharges("SO-7").size());
        assertEquals(1, ledger.entries("SO-7").size());
    }

    @Test
    void lostRequest_blocksOtherCardsForTheLongestDelay() throws Exception {
        provider.nextRequest(SimulatedProvider.Network.LOSES_REQUEST);
        assertThrows(ProviderException.class, () -> checkout.pay("SO-7", "visa"));
        assertThrows(InDoubtException.class, () -> checkout.pay("SO-7", "amex"));

        TestRecords.letPass(Duration.ofMinutes(11));
        Deliveries.assertOnce(
                () -> checkout.pay("SO-7", "amex"),
                () -> provider.paidCharges("SO-7").size());
        assertEquals(List.of(100L), booked("SO-7"));
    }

    @Test
    void callersRollback_keepsTheChargeAndItsRow() throws Exception {
        Deliveries.crashBeforeCommit(() -> checkout.pay("SO-7", "visa"));

        assertEquals(List.of(100L), booked("SO-7"));
        assertEquals(List.of(checkout.pay("SO-7", "amex")), provider.paidCharges("SO-7"));
    }

    @Test
    void lateRefund_doesNotBookThePaymentAgain() throws Exception {
        Charge charge = checkout.pay("SO-7", "visa");
        TestRecords.letPass(Duration.ofDays(40));
        provider.refund("made in the dashboard", charge.id(), "D-1", 20);
        Callbacks.deliver(callbacks, Callbacks.body(charge.id(), "paid"));

        assertEquals(List.of(100L, -20L), booked("SO-7"));
    }
}
