// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

import io.idempotent.IdempotencyContext;
import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;
import io.idempotent.Idempotent;
import io.idempotent.Reconciles;
import io.idempotent.Recovery;
import io.idempotent.TransactionLostException;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.Deliveries;
import io.idempotent.testkit.TestRecords;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** A shop that has made one of the mistakes corrects it, and has to deal with the records that it has stored. */
@IdempotentTest(settings = Reconciliation.NO_SCAN)
class MigrationTest extends WithSimulatedProvider {
    private static final Charge PENDING = new Charge("C-1", null, "SO-7", 1, 100, Status.PENDING, null);
    private static final Charge PAID = new Charge("C-1", null, "SO-7", 1, 100, Status.PAID, null);
    private static final Charge OTHER = new Charge("C-2", null, "SO-8", 1, 100, Status.PAID, null);

    @Inject
    Desk desk;

    @Inject
    Inbox inbox;

    @ApplicationScoped
    static class Desk {
        @PersistenceContext
        EntityManager entities;

        @Inject
        IdempotencyContext context;

        @Inject
        PaymentProvider provider;

        @Inject
        Ledger ledger;

        @Transactional
        @Idempotent(
                name = "old-book",
                key = "#{charge.id}",
                payload = {},
                retention = "P30D")
        void bookIfPaid(Charge charge) {
            if (charge.status() == Status.PAID) {
                write(charge);
            }
        }

        @Transactional
        @Idempotent(
                name = "book-or-release",
                key = "#{charge.id}",
                payload = {},
                retention = "P3650D")
        void bookOrRelease(Charge charge) {
            if (charge.status() != Status.PAID) {
                context.markNotDone();
                return;
            }
            write(charge);
        }

        @Transactional
        @Idempotent(
                name = "new-book",
                key = "#{charge.id}",
                payload = {},
                retention = "P3650D")
        void bookUnlessInLedger(Charge charge) {
            if (!hasPayment(charge)) {
                write(charge);
            }
        }

        @Idempotent(
                name = "old-charge",
                key = {"#{order}", "#{card}"},
                recovery = Recovery.RECONCILE,
                childKeys = "card")
        Charge chargeByCard(String order, String card) {
            return provider.charge(context.childKey("card"), order, 0, 100, card);
        }

        @Idempotent(
                name = "old-refund",
                key = "#{number}",
                payload = {},
                recovery = Recovery.RECONCILE,
                childKeys = "refund")
        Refund refundByNumber(String charge, String number) {
            return provider.refund(context.childKey("refund"), charge, number, 20);
        }

        private boolean hasPayment(Charge charge) {
            return ledger.entries(charge.order()).stream()
                    .anyMatch(entry -> entry.getKind() == LedgerEntry.Kind.PAYMENT
                            && entry.getCharge().equals(charge.id()));
        }

        private void write(Charge charge) {
            entities.persist(new LedgerEntry(LedgerEntry.Kind.PAYMENT, charge, charge.cents()));
        }
    }

    @ApplicationScoped
    static class Inbox {
        @Inject
        Desk desk;

        @Transactional
        @Idempotent(
                name = "event",
                key = "#{event}",
                payload = {})
        void receive(String event, Charge charge) {
            if (charge.status() == Status.PAID) {
                desk.bookUnlessInLedger(charge);
            }
        }
    }

    @ApplicationScoped
    @Reconciles("old-charge")
    static class OldReconciler extends ChargeReconciler {}

    @ApplicationScoped
    @Reconciles("old-refund")
    static class OldRefundReconciler extends RefundReconciler {}

    @Test
    void extendedRecord_outlastsItsOldRetention(DataSource database) throws SQLException {
        String extend = """
                UPDATE idempotency_reservation SET expires_at = reserved_at + 315360000000 -- 3650 days in milliseconds
                WHERE operation = 'book-payment' AND state = 'S';
                """;
        desk.bookIfPaid(PAID);
        try (var connection = database.getConnection();
                var statement = connection.createStatement()) {
            assertThat(statement.executeUpdate(extend.replace("book-payment", "old-book")))
                    .isOne();
        }
        desk.bookIfPaid(OTHER);

        TestRecords.letPass(Duration.ofDays(3600));
        desk.bookIfPaid(PAID);
        desk.bookIfPaid(OTHER);
        assertThat(booked("SO-7")).containsExactly(100L);
        assertThat(booked("SO-8")).as("a record that was not extended").containsExactly(100L, 100L);
    }

    @Test
    void newOperation_booksOldPaymentsAgain_unlessItChecksTheLedger() throws Exception {
        desk.bookIfPaid(PAID);
        desk.bookUnlessInLedger(PAID);
        assertThat(booked("SO-7")).containsExactly(100L);
        Deliveries.assertOnce(
                () -> desk.bookUnlessInLedger(OTHER), () -> booked("SO-8").size());

        ledger.addPayment(PAID);
        assertThat(booked("SO-7")).containsExactly(100L, 100L);
    }

    @Test
    void secondBeanBehindTheEventsKey_booksOldAndNewPaymentsOnce() {
        desk.bookIfPaid(OTHER);
        inbox.receive("E-1", OTHER);
        inbox.receive("E-2", PENDING);
        inbox.receive("E-3", PAID);
        inbox.receive("E-4", PAID);

        assertThat(booked("SO-7")).containsExactly(100L);
        assertThat(booked("SO-8")).containsExactly(100L);
    }

    @Test
    void secondBookingMethod_letsTheWebhookBookAgain_althoughItChecksTheLedger() {
        desk.bookUnlessInLedger(PAID);
        desk.bookIfPaid(PAID);

        assertThat(booked("SO-7")).containsExactly(100L, 100L);
    }

    @Test
    void checkOfTheLedger_booksASecondPaymentOfAnOldOrder() {
        desk.bookIfPaid(PAID);
        desk.bookUnlessInLedger(new Charge("C-3", null, "SO-7", 1, 100, Status.PAID, null));

        assertThat(booked("SO-7")).containsExactly(100L, 100L);
    }

    @Test
    void usedUpKey_booksAfterRunAgain(IdempotencyRecords records) {
        desk.bookIfPaid(PENDING);
        desk.bookIfPaid(PAID);
        assertThat(booked("SO-7")).isEmpty();

        IdempotencyRecord usedUp = records.find("old-book", Optional.empty(), Optional.empty(), "C-1")
                .orElseThrow();
        records.runAgain(usedUp.id(), "operator", "the payment has no row");
        desk.bookIfPaid(PAID);
        assertThat(booked("SO-7")).containsExactly(100L);
    }

    @Test
    void markNotDone_keepsTheKeyFree_butRollsBackACallersTransaction() throws Exception {
        assertThrows(
                TransactionLostException.class, () -> Deliveries.crashBeforeCommit(() -> desk.bookOrRelease(PENDING)));

        desk.bookOrRelease(PENDING);
        Deliveries.assertOnce(
                () -> desk.bookOrRelease(PAID), () -> booked("SO-7").size());
    }

    @Test
    void newKeyOfTheCharge_isSafeOnlyAfterOldCallsAreSettledAndBooked(Reconciliation reconciliation) throws Exception {
        for (String order : List.of("SO-7", "SO-8")) {
            orders.place(order, 100);
            remote.nextRequest(Fault.LOST_RESPONSE);
            assertThrows(ProviderException.class, () -> desk.chargeByCard(order, "visa"));
        }
        checkout.pay("SO-7", "visa");
        reconciliation.run();
        checkout.pay("SO-8", "visa");

        assertThat(provider.paidCharges("SO-7")).hasSize(2);
        assertThat(provider.paidCharges("SO-8")).hasSize(1);
    }

    @Test
    void newKeyOfTheCharge_isSafeOnlyAfterPendingChargesAreBooked(Reconciliation reconciliation) throws Exception {
        for (String order : List.of("SO-7", "SO-8")) {
            orders.place(order, 100);
            desk.chargeByCard(order, "slow");
        }
        assertThat(reconciliation.inDoubt()).isEmpty();
        checkout.pay("SO-7", "visa");
        provider.endBankPayments();
        for (String callback : provider.callbacks()) {
            Callbacks.deliver(callbacks, callback);
        }
        checkout.pay("SO-8", "visa");

        assertThat(provider.paidCharges("SO-7")).hasSize(2);
        assertThat(provider.paidCharges("SO-8")).hasSize(1);
    }

    @Test
    void newKeyOfTheRefund_sendsARefundInDoubtAgain() {
        orders.place("SO-7", 100);
        String charge = checkout.pay("SO-7", "visa").id();
        remote.nextRequest(Fault.LOST_RESPONSE);
        assertThrows(ProviderException.class, () -> desk.refundByNumber(charge, "1"));
        checkout.refund("SO-7", "1", 20);

        assertThat(provider.refunds(charge)).hasSize(2);
    }
}
