// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import java.math.BigDecimal;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;

import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;

import cookbook.Ledger;
import cookbook.calls.ParcelScans.Scan;
import cookbook.calls.TopUps.Receipt;
import cookbook.calls.TopUps.TopUp;
import io.idempotent.IdempotencyException;
import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;
import io.idempotent.InDoubtException;
import io.idempotent.KeyInvalidException;
import io.idempotent.KeyReusedException;
import io.idempotent.Refusal;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.Callers;
import io.idempotent.testkit.Deliveries;
import io.idempotent.testkit.TestRecords;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The outcomes that docs/reference/annotation.md describes for the attributes and for keys. */
@IdempotentTest(settings = "idempotent.reconcile.interval=1d")
class AnnotationTest {
    private static final TopUp TOP_UP = new TopUp("P-1", "alice", 500);

    @Inject
    TopUps topUps;

    @Inject
    ExpenseReports reports;

    @Inject
    CouponPage couponPage;

    @Inject
    TicketPrinter printer;

    @Inject
    Pickups pickups;

    @Inject
    Carrier carrier;

    @Inject
    ParcelScans scans;

    @Inject
    Login login;

    @Inject
    Ledger ledger;

    @Inject
    UserTransaction caller;

    @Test
    void duplicate_getsTheFirstReceipt_andAnotherPaymentItsOwn() throws Exception {
        Receipt first = Deliveries.assertOnce(() -> topUps.credit(TOP_UP), () -> ledger.rows("alice"));
        assertEquals(first, topUps.credit(TOP_UP));

        assertNotEquals(first, topUps.credit(new TopUp("P-2", "alice", 500)));
        assertEquals(2, ledger.rows("alice"));
    }

    @Test
    void receipt_goesBackOnlyToItsCaller() throws Exception {
        Receipt first = Callers.asUser("alice", () -> topUps.credit(TOP_UP));

        var ofBob = assertThrows(IdempotencyException.class, () -> Callers.asUser("bob", () -> topUps.credit(TOP_UP)));
        assertEquals(Refusal.NOT_ALLOWED, ofBob.refusal());
        assertEquals(first, Callers.asUser("alice", () -> topUps.credit(TOP_UP)));
    }

    @Test
    void otherPayload_andMissingKey_areRejected() throws Exception {
        topUps.credit(TOP_UP);

        assertThrows(KeyReusedException.class, () -> topUps.credit(new TopUp("P-1", "alice", 900)));
        assertThrows(KeyReusedException.class, () -> topUps.credit(new TopUp("P-1", "bob", 500)));
        assertThrows(KeyInvalidException.class, () -> topUps.credit(new TopUp(" ", "alice", 500)));
        assertEquals(1, ledger.rows("alice"));
    }

    @Test
    void key_runsAgain_onlyAfterItsRetention() {
        Receipt first = topUps.credit(TOP_UP);

        TestRecords.letPass(Duration.ofDays(3649));
        assertEquals(first, topUps.credit(TOP_UP));
        TestRecords.letPass(Duration.ofDays(2));
        assertNotEquals(first, topUps.credit(TOP_UP));
    }

    @Test
    void eachUser_hasSeparateKeys() throws Exception {
        Map<String, BigDecimal> amounts = Map.of("taxi", BigDecimal.TEN);
        var rejection = assertThrows(IdempotencyException.class, () -> reports.submit(1, amounts));
        assertEquals(Refusal.ANONYMOUS, rejection.refusal());

        login.as("alice");
        UUID first = reports.submit(1, amounts);
        assertEquals(first, reports.submit(1, amounts));
        login.as("bob");
        assertNotEquals(first, reports.submit(1, amounts));
        assertEquals(2, ledger.rows("report 1"));
    }

    @Test
    void mapAsPayload_isComparedByItsEntries() {
        login.as("alice");
        UUID first = reports.submit(1, Map.of("taxi", new BigDecimal("9.9")));

        assertEquals(first, reports.submit(1, Map.of("taxi", new BigDecimal("9.90"))));
        assertThrows(KeyReusedException.class, () -> reports.submit(1, Map.of("hotel", new BigDecimal("9.9"))));
    }

    @Test
    void rejectedDuplicate_getsItsOwnMessage() throws Exception {
        assertEquals("Your coupon is redeemed.", couponPage.submit("C-1"));
        assertEquals("This coupon was already redeemed.", couponPage.submit("C-1"));
        assertEquals("Your coupon is redeemed.", couponPage.submit("C-2"));
        assertEquals(1, ledger.rows("C-1"));
    }

    @Test
    void rejectedDuplicate_letsTheCallersTransactionCommit() throws Exception {
        couponPage.submit("C-1");

        caller.begin();
        ledger.add("other work");
        assertEquals("This coupon was already redeemed.", couponPage.submit("C-1"));
        caller.commit();
        assertEquals(1, ledger.rows("other work"));
    }

    @Test
    void callId_tellsAReplayFromTheFirstRun() throws Exception {
        List<String> prints = Deliveries.atOnce(5, () -> printer.print("B-1"));

        List<String> originals =
                prints.stream().filter(print -> print.startsWith("Ticket ")).toList();
        assertEquals(1, originals.size());
        assertEquals(originals.get(0).replace("Ticket", "Copy of ticket"), printer.print("B-1"));
        assertEquals(1, ledger.rows("B-1"));
        assertTrue(printer.print("B-2").startsWith("Ticket "));
    }

    @Test
    void callInDoubt_isAcknowledged_andShowsItsChildKey(IdempotencyRecords records) {
        carrier.loseNextResponse();
        assertThrows(SocketTimeoutException.class, () -> pickups.orderPickup("SO-1"));

        var duplicate = assertThrows(InDoubtException.class, () -> pickups.orderPickup("SO-1"));
        assertEquals(OptionalInt.of(202), duplicate.acknowledgedStatus());
        IdempotencyRecord call = records.inDoubt(1).get(0);
        assertEquals(List.of(call.childKeys().get("pickup")), carrier.references());
    }

    @Test
    void optionsOfKeyParts_workInAllThreeForms() throws Exception {
        for (Scan scan : List.of(new Scan(42, null), new Scan("42", ""), new Scan(42, "T-1"))) {
            scans.load(scan);
            scans.unload(scan);
            scans.sort(scan);
        }

        assertEquals(2, ledger.rows("loaded 42"));
        assertEquals(2, ledger.rows("unloaded 42"));
        assertEquals(2, ledger.rows("sorted 42"));
    }

    @Nested
    @IdempotentTest(settings = "idempotent.reconcile.interval=100ms")
    class WithReconciliation {
        @Test
        void lostResponse_isOnePickup() throws Exception {
            carrier.loseNextResponse();
            assertThrows(SocketTimeoutException.class, () -> pickups.orderPickup("SO-1"));

            // Deliveries retries until the reconciler has decided.
            Deliveries.inTurn(2, () -> {
                pickups.orderPickup("SO-1");
                return true;
            });
            assertEquals(1, carrier.references().size());

            pickups.orderPickup("SO-2");
            assertEquals(2, carrier.references().size());
        }
    }
}
