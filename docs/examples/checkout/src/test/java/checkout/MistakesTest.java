// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.sql.SQLException;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import io.idempotent.Idempotent;
import io.idempotent.Reconciles;
import io.idempotent.Recovery;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Verdict;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Each test replaces one bean with a plausible but wrong one, and the simulation must notice. Do not copy these beans. */
class MistakesTest {
    @IdempotentTest(settings = Reconciliation.NO_SCAN)
    abstract static class Mistake extends WithSimulatedProvider {
        @Inject
        Simulation simulation;

        /** A mistake can do several kinds of harm, so this looks for a history that breaks the given rule. */
        void assertBreaks(String rule) throws SQLException {
            for (long seed = 1; seed <= Simulation.HISTORIES; seed++) {
                String report = report(seed);
                if (report.contains(rule)) {
                    assertThat(report).contains("-Dseed=" + seed, "pay SO-");
                    assertThat(report(seed)).as("the seed repeats its steps").isEqualTo(report);
                    return;
                }
            }
            throw new AssertionError("No history breaks the rule that " + rule);
        }

        private String report(long seed) throws SQLException {
            try {
                simulation.run(seed, 1);
                return "";
            } catch (AssertionError failure) {
                return failure.getMessage();
            }
        }
    }

    @Nested
    @IdempotentTest(exclude = ChargeReconciler.class)
    class ReconcilerThatDoesNotBook extends Mistake {
        @ApplicationScoped
        @Reconciles("charge")
        static class Wrong extends ChargeReconciler {
            @PostConstruct
            void bookNothing() {
                bookkeeper = new Bookkeeper() {
                    @Override
                    public void book(Charge charge) {}
                };
            }
        }

        @Test
        void leavesAChargeWithoutItsRow() throws SQLException {
            assertBreaks(Audit.NO_MISSING_ROW);
        }
    }

    @Nested
    @IdempotentTest(exclude = Charges.class)
    class CardInTheKey extends Mistake {
        @ApplicationScoped
        static class Wrong extends Charges {
            @Override
            @Transactional(Transactional.TxType.NOT_SUPPORTED)
            @Idempotent(
                    name = "charge",
                    key = {"#{order}", "#{card}"},
                    payload = "#{cents}",
                    recovery = Recovery.RECONCILE,
                    childKeys = "card",
                    retention = "P3650D")
            public Charge charge(String order, int round, long cents, String card) {
                return super.charge(order, round, cents, card);
            }
        }

        @Test
        void chargesBothCards() throws SQLException {
            assertBreaks(Audit.ONE_CHARGE);
        }
    }

    @Nested
    @IdempotentTest(exclude = Bookkeeper.class)
    class StatusTestedInsideTheIdempotentMethod extends Mistake {
        @ApplicationScoped
        static class Wrong extends Bookkeeper {
            @Override
            @Transactional
            @Idempotent(
                    name = "book-charge",
                    key = "#{charge.id}",
                    payload = {},
                    retention = "P3650D")
            public void book(Charge charge) {
                super.book(charge);
            }
        }

        @Test
        void dropsAPaymentThatWasPending() throws SQLException {
            assertBreaks(Audit.NO_MISSING_ROW);
        }
    }

    @Nested
    @IdempotentTest(settings = "checkout.Ledger/addPayment/Idempotent/retention=P30D")
    class RetentionOfThirtyDays extends Mistake {
        @Test
        void booksAPaymentAgain() throws SQLException {
            assertBreaks(Audit.NO_EXTRA_ROW);
        }
    }

    @Nested
    @IdempotentTest(exclude = Ledger.class)
    class RefundKeyedByItsNumberAlone extends Mistake {
        @ApplicationScoped
        static class Wrong extends Ledger {
            @Override
            @Transactional
            @Idempotent(
                    name = "book-refund",
                    key = "#{refund.number}",
                    payload = {},
                    retention = "P3650D")
            public void addRefund(Refund refund) {
                super.addRefund(refund);
            }
        }

        @Test
        void dropsAnotherOrdersRefund() throws SQLException {
            assertBreaks(Audit.NO_MISSING_ROW);
        }
    }

    @Nested
    @IdempotentTest(exclude = ChargeReconciler.class)
    class ReconcilerThatDoesNotWait extends Mistake {
        @ApplicationScoped
        @Reconciles("charge")
        static class Wrong extends ChargeReconciler {
            @Override
            public Verdict reconcile(DoubtfulAttempt attempt) {
                boolean found = provider.findCharge(attempt.childKey("card"), attempt.reservedAt())
                        .isPresent();
                return found ? super.reconcile(attempt) : Verdict.didNotHappen("not found");
            }
        }

        @Test
        void missesALateCharge() throws SQLException {
            assertBreaks(Audit.NO_MISSING_ROW);
        }
    }

    @Nested
    @IdempotentTest(exclude = Bookkeeper.class)
    class PendingRefundBooked extends Mistake {
        @ApplicationScoped
        static class Wrong extends Bookkeeper {
            @Override
            public void book(Refund refund) {
                if (refund.status() != Status.DECLINED) {
                    ledger.addRefund(refund);
                }
            }
        }

        @Test
        void booksMoneyThatHasNotMoved() throws SQLException {
            assertBreaks(Audit.NO_EXTRA_ROW);
        }
    }

    @Nested
    @IdempotentTest(exclude = Checkout.class)
    class NoTestWhetherTheOrderIsPaid extends Mistake {
        @ApplicationScoped
        static class Wrong extends Checkout {
            @Override
            public Charge pay(String order, String card) {
                return resumeOrCharge(order, orders.get(order).cents(), card);
            }
        }

        @Test
        void chargesAnOrderThatALinkHasPaid() throws SQLException {
            assertBreaks(History.PAID_IS_FINAL);
        }
    }

    @Nested
    @IdempotentTest(exclude = Ledger.class)
    class PaymentKeyedByItsOrder extends Mistake {
        @ApplicationScoped
        static class Wrong extends Ledger {
            @Override
            @Transactional
            @Idempotent(
                    name = "book-payment",
                    key = "#{charge.order}",
                    payload = {},
                    retention = "P3650D")
            public void addPayment(Charge charge) {
                super.addPayment(charge);
            }
        }

        @Test
        void dropsTheOrdersSecondPayment() throws SQLException {
            assertBreaks(Audit.NO_MISSING_ROW);
        }
    }

    @Nested
    @IdempotentTest(exclude = CallbackResource.class)
    class CallbackThatBooksNothing extends Mistake {
        @ApplicationScoped
        static class Wrong extends CallbackResource {
            @Override
            void book(String charge) {}
        }

        @Test
        void missesLinksAndDashboardRefunds() throws SQLException {
            assertBreaks(Audit.NO_MISSING_ROW);
        }
    }

    @Nested
    @IdempotentTest(exclude = StripeRules.class)
    class FailureTakenAsFinal extends Mistake {
        @ApplicationScoped
        static class Wrong extends StripeRules {
            @Override
            Status status(PaymentIntent intent) {
                return super.hasFailed(intent) ? Status.DECLINED : super.status(intent);
            }

            @Override
            boolean hasFailed(PaymentIntent intent) {
                return false;
            }
        }

        @Test
        void letsAnOldTabPayAgain() throws SQLException {
            assertBreaks(Audit.ONE_CHARGE);
        }
    }

    @Nested
    @IdempotentTest(exclude = StripeRules.class)
    class KeyInUseTakenAsADecline extends Mistake {
        @ApplicationScoped
        static class Wrong extends StripeRules {
            @Override
            boolean isRejection(StripeException error) {
                return super.isRejection(error) || "idempotency_key_in_use".equals(error.getCode());
            }
        }

        @Test
        void chargesBothCards() throws SQLException {
            assertBreaks(Audit.ONE_CHARGE);
        }
    }

    @Nested
    @IdempotentTest(exclude = StripeRules.class)
    class ChallengeNeverCancelled extends Mistake {
        @ApplicationScoped
        static class Wrong extends StripeRules {
            @Override
            boolean isChallenge(PaymentIntent intent) {
                return false;
            }
        }

        @Test
        void blocksTheOrder() throws SQLException {
            assertBreaks(Audit.SETTLED);
        }
    }

    @Nested
    @IdempotentTest(exclude = StripeRules.class)
    class EveryActionTakenAsAChallenge extends Mistake {
        @ApplicationScoped
        static class Wrong extends StripeRules {
            @Override
            boolean isChallenge(PaymentIntent intent) {
                return waitsForCustomer(intent);
            }
        }

        @Test
        void cancelsABankTransfer() throws SQLException {
            assertBreaks(Audit.TRANSFER_STAYS);
        }
    }

    @Nested
    @IdempotentTest(exclude = Checkout.class)
    class CancelOnEveryClick extends Mistake {
        @ApplicationScoped
        static class Wrong extends Checkout {
            @Override
            public Charge pay(String order, String card) {
                ledger.pendingCharge(order, ledger.lastDeclinedRound(order) + 1).ifPresent(provider::cancel);
                return super.pay(order, card);
            }
        }

        @Test
        void endsTheCustomersOwnChallenge() throws SQLException {
            assertBreaks(History.CHALLENGE_STAYS);
        }
    }

    @Nested
    @IdempotentTest(exclude = Ledger.class)
    class DeclinesCountedAsRounds extends Mistake {
        @ApplicationScoped
        static class Wrong extends Ledger {
            @Override
            public int lastDeclinedRound(String order) {
                return (int) entries(order).stream()
                        .filter(entry -> entry.getKind() == LedgerEntry.Kind.DECLINE)
                        .count();
            }
        }

        @Test
        void letsACancelledLinkEndARoundInDoubt() throws SQLException {
            assertBreaks(Audit.ONE_CHARGE);
        }
    }

    @Nested
    @IdempotentTest(settings = "checkout.Refunds/refund/Idempotent/retention=P30D")
    class RefundRetainedForThirtyDays extends Mistake {
        @Test
        void sendsAFailedRefundAgain() throws SQLException {
            assertBreaks(Audit.ONE_REFUND);
        }
    }
}
