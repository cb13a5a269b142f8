// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook;

import java.io.IOException;
import java.util.concurrent.locks.LockSupport;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;

import io.idempotent.IdempotencyException;
import io.idempotent.Idempotent;
import io.idempotent.Refusal;
import io.idempotent.TransactionLostException;
import io.idempotent.junit.IdempotentTest;
import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.faulttolerance.Timeout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** What docs/reference/transactions.md says of Fault Tolerance, with SmallRye's implementation. The cookbook's priority is 180. */
@IdempotentTest
class FaultToleranceTest {
    /** Without this setting, the deployment fails at a priority inside the transaction. */
    private static final String ACCEPTED_RISKS = "idempotent.suppress-checks=*:363,*:378,*:379";

    @Inject
    RetriedOrders orders;

    @Inject
    Variants variants;

    @Inject
    FraudCheck fraudCheck;

    @Inject
    Ledger ledger;

    @Inject
    UserTransaction caller;

    /** Has a fallback that does the work, and so is apart from the idempotent method. */
    @ApplicationScoped
    static class Screening {
        @Inject
        FraudCheck fraudCheck;

        @Fallback(fallbackMethod = "screenElsewhere")
        public String screen(String order) throws IOException {
            fraudCheck.screen(order);
            return "first provider";
        }

        @Transactional(rollbackOn = Exception.class)
        @Fallback(fallbackMethod = "screenElsewhere")
        public String screenInTransaction(String order) throws IOException {
            fraudCheck.screen(order);
            return "first provider";
        }

        String screenElsewhere(String order) {
            return "second provider";
        }
    }

    @ApplicationScoped
    static class Variants {
        @Inject
        Ledger ledger;

        @Inject
        FraudCheck fraudCheck;

        @Inject
        Screening screening;

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "retried-by-caller", key = "#{order}")
        public void place(String order) throws IOException {
            ledger.add(order);
            fraudCheck.screen(order);
        }

        @Fallback(fallbackMethod = "postpone")
        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "with-fallback", key = "#{order}")
        public String placeOrPostpone(String order) throws IOException {
            ledger.add(order);
            fraudCheck.screen(order);
            return "placed";
        }

        String postpone(String order) {
            ledger.add("postponed " + order);
            return "try again later";
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "fallback-in-callee", key = "#{order}")
        public String placeWithEitherProvider(String order) throws IOException {
            ledger.add(order);
            return screening.screen(order);
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "fallback-in-transactional-callee", key = "#{order}")
        public String placeWithTransactionalCallee(String order) throws IOException {
            ledger.add(order);
            return screening.screenInTransaction(order);
        }

        @Retry(maxRetries = 1)
        @Timeout(2000)
        @Transactional
        @Idempotent(name = "exceeds-timeout", key = "#{order}")
        public void placeTooSlowly(String order) {
            ledger.add(order);
            while (!Thread.interrupted()) {
                LockSupport.park();
            }
        }
    }

    /** Retries from outside the transaction, which works at every priority. */
    @ApplicationScoped
    static class RetryingCaller {
        @Inject
        Variants variants;

        @Retry(maxRetries = 2, retryOn = IOException.class)
        public void place(String order) throws IOException {
            variants.place(order);
        }
    }

    @BeforeEach
    void failTheFirstTry() {
        fraudCheck.failOnce();
    }

    @Test
    void eachTry_hasItsOwnTransaction() throws Exception {
        orders.place("SO-1");
        orders.place("SO-1");
        orders.place("SO-2");

        assertEquals(1, ledger.rows("SO-1"));
        assertEquals(1, ledger.rows("SO-2"));
    }

    @Test
    void failedTry_inTheCallersTransaction_rollsAllOfItBack() throws Exception {
        caller.begin();
        assertThrows(TransactionLostException.class, () -> orders.place("SO-1"));
        assertThrows(RollbackException.class, caller::commit);

        assertEquals(0, ledger.rows("SO-1"));
    }

    @Test
    void tryThatExceedsItsTimeout_commits_andTheNextIsRejected() throws Exception {
        var rejection = assertThrows(IdempotencyException.class, () -> variants.placeTooSlowly("SO-1"));

        assertEquals(Refusal.FAILED, rejection.refusal());
        assertEquals(1, ledger.rows("SO-1"));
    }

    @Test
    void fallbacksResult_isNotStored_andItsWritesStay() throws Exception {
        assertEquals("try again later", variants.placeOrPostpone("SO-1"));
        assertEquals("placed", variants.placeOrPostpone("SO-1"));

        assertEquals(1, ledger.rows("SO-1"));
        assertEquals(1, ledger.rows("postponed SO-1"));
    }

    @Test
    void fallbackOfACallee_isStored() throws Exception {
        assertEquals("second provider", variants.placeWithEitherProvider("SO-1"));
        assertEquals("second provider", variants.placeWithEitherProvider("SO-1"));
        assertEquals("first provider", variants.placeWithEitherProvider("SO-2"));

        assertEquals(1, ledger.rows("SO-1"));
    }

    @Test
    void fallbackOfATransactionalCallee_cannotCommit() throws Exception {
        assertThrows(TransactionLostException.class, () -> variants.placeWithTransactionalCallee("SO-1"));

        assertEquals(0, ledger.rows("SO-1"));
    }

    @Nested
    @IdempotentTest(settings = {"mp.fault.tolerance.interceptor.priority=4010", ACCEPTED_RISKS})
    class AtTheDefaultPriority {
        @Test
        void retryOnTheCaller_commitsOneTry(RetryingCaller retrying) throws Exception {
            retrying.place("SO-1");
            retrying.place("SO-1");

            assertEquals(1, ledger.rows("SO-1"));
        }

        @Test
        void failedTry_commitsWithTheNext() throws Exception {
            orders.place("SO-1");

            assertEquals(2, ledger.rows("SO-1"));
        }

        @Test
        void fallbacksResult_isNotStored_andItsWritesRollBack() throws Exception {
            assertEquals("try again later", variants.placeOrPostpone("SO-1"));
            assertEquals("placed", variants.placeOrPostpone("SO-1"));

            assertEquals(1, ledger.rows("SO-1"));
            assertEquals(0, ledger.rows("postponed SO-1"));
        }

        @Test
        void fallbackOfACallee_isStored() throws Exception {
            assertEquals("second provider", variants.placeWithEitherProvider("SO-1"));
            assertEquals("second provider", variants.placeWithEitherProvider("SO-1"));

            assertEquals(1, ledger.rows("SO-1"));
        }
    }

    @Nested
    @IdempotentTest(settings = {"mp.fault.tolerance.interceptor.priority=205", ACCEPTED_RISKS})
    class JustInsideTheTransaction {
        @Test
        void noTryCommits_afterOneHasFailed() throws Exception {
            assertThrows(TransactionLostException.class, () -> orders.place("SO-1"));

            assertEquals(0, ledger.rows("SO-1"));
        }
    }
}
