// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.remote;

import java.io.IOException;
import java.util.List;

import jakarta.inject.Inject;

import io.idempotent.junit.IdempotentTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The outcomes of the usual case in docs/tasks/remote-calls.md. */
@IdempotentTest
class PayoutsTest {
    @Inject
    Payouts payouts;

    @Inject
    PayoutProvider provider;

    @BeforeEach
    void loseTheFirstResponse() {
        provider.loseNextResponse();
        assertThrows(IOException.class, () -> payouts.payOut("I-1", 100));
    }

    @Test
    void retry_getsTheFirstPayout_andAnotherInvoiceItsOwn() throws IOException {
        assertEquals("P-1", payouts.payOut("I-1", 100));
        assertEquals("P-2", payouts.payOut("I-2", 100));

        // After a success, the library replays the result without the provider.
        provider.expireKeys();
        assertEquals("P-1", payouts.payOut("I-1", 100));
        assertEquals(List.of("I-1: 100", "I-2: 100"), provider.payouts());
    }

    @Test
    void retryAfterTheProvidersKeyHasExpired_paysTwice() throws IOException {
        provider.expireKeys();
        payouts.payOut("I-1", 100);

        assertEquals(List.of("I-1: 100", "I-1: 100"), provider.payouts());
    }
}
