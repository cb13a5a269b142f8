// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;

import io.idempotent.IdempotencyContext;
import io.idempotent.IdempotencyException;
import io.idempotent.Idempotent;
import io.idempotent.OperationInProgressException;
import io.idempotent.Recovery;
import io.idempotent.Refusal;
import io.idempotent.TransactionLostException;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.Deliveries;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Which failures are final, and which warnings report a mistake, as docs/reference/transactions.md describes it. */
@IdempotentTest
class FailuresTest {
    @RegisterExtension
    static final LoggedMessages LOG = new LoggedMessages();

    @Inject
    Preorders preorders;

    @Inject
    Variants variants;

    @Inject
    Ledger ledger;

    @Inject
    Stock stock;

    @Inject
    UserTransaction caller;

    public static class CodedException extends Exception {
        private final int code;

        public CodedException(String message) {
            this(message, 0);
        }

        CodedException(String message, int code) {
            super(message);
            this.code = code;
        }

        public int code() {
            return code;
        }
    }

    @ApplicationScoped
    static class Bonuses {
        @Transactional
        public void grant(String order) {
            throw new IllegalArgumentException("No bonus for " + order);
        }
    }

    /** The variants and mistakes that the page mentions. */
    @ApplicationScoped
    static class Variants {
        @Inject
        Ledger ledger;

        @Inject
        Stock stock;

        @Inject
        Orders orders;

        @Inject
        Bonuses bonuses;

        @Inject
        IdempotencyContext context;

        @Transactional
        @Idempotent(name = "may-join", key = "#{order}")
        public void mayJoin(String order) throws OutOfStockException {
            stock.take(order);
        }

        @Transactional(dontRollbackOn = OutOfStockException.class)
        @Idempotent(name = "commits-anyway", key = "#{order}")
        public void commitAnyway(String order) throws OutOfStockException {
            ledger.add(order);
            stock.take(order);
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "joined-replay", key = "#{order}", replayOn = OutOfStockException.class)
        public void buyInCallersTransaction(String order) throws OutOfStockException {
            ledger.add(order);
            stock.take(order);
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "coded-exception", key = "#{order}", replayOn = CodedException.class)
        public void throwCode(String order) throws CodedException {
            throw new CodedException("Declined", 4711);
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "not-done-first", key = "#{order}", replayOn = OutOfStockException.class)
        public void markAndThrow(String order) throws OutOfStockException {
            context.markNotDone();
            stock.take(order);
        }

        @Idempotent(name = "outer-call", key = "#{order}", recovery = Recovery.RETRY)
        public String callInner(String order) {
            return orders.tryToPlace(order);
        }

        @Transactional
        @Idempotent(name = "order-with-bonus", key = "#{order}")
        public void placeWithBonus(String order) {
            ledger.add(order);
            try {
                bonuses.grant(order); // has @Transactional, too
            } catch (IllegalArgumentException noBonus) {
                // Wrong: the container has already marked the transaction for rollback.
            }
        }

        @Transactional
        @Idempotent(name = "dry-run", key = "#{order}")
        public String dryRun(String order) {
            ledger.add(order);
            context.markNotDone();
            return "would work";
        }

        @Idempotent(
                name = "pending-stage",
                key = "#{order}",
                payload = {},
                recovery = Recovery.RETRY)
        public CompletionStage<String> await(String order, CompletionStage<String> reply) {
            IdempotencyContext captured = context.capture();
            return reply.thenApply(text -> {
                if (text.equals("not yet")) {
                    captured.markNotDone();
                }
                return text;
            });
        }
    }

    @BeforeEach
    void emptyTheStock() {
        stock.setEmpty(true);
    }

    @Test
    void checkedException_thatFailsTheCallersCommit_isLogged() throws Exception {
        caller.begin();
        assertThrows(OutOfStockException.class, () -> variants.mayJoin("SO-1"));
        assertThrows(RollbackException.class, caller::commit);

        assertTrue(LOG.has(171, "may-join"));
    }

    @Test
    void dontRollbackOn_commits_andBlocksRetries() throws Exception {
        assertThrows(OutOfStockException.class, () -> variants.commitAnyway("SO-1"));

        var rejection = assertThrows(IdempotencyException.class, () -> variants.commitAnyway("SO-1"));
        assertEquals(Refusal.FAILED, rejection.refusal());
        assertEquals(1, ledger.rows("SO-1"));
    }

    @Test
    void listedException_isLostWithTheCallersTransaction() throws Exception {
        caller.begin();
        assertThrows(OutOfStockException.class, () -> variants.buyInCallersTransaction("SO-1"));
        caller.rollback();

        stock.setEmpty(false);
        variants.buyInCallersTransaction("SO-1");
        assertEquals(1, ledger.rows("SO-1"));
    }

    @Test
    void listedException_withAnErrorCode_cannotBeReplayed() {
        var first = assertThrows(CodedException.class, () -> variants.throwCode("SO-1"));
        assertEquals(4711, first.code());

        var rejection = assertThrows(IdempotencyException.class, () -> variants.throwCode("SO-1"));
        assertEquals(Refusal.ANSWER_GONE, rejection.refusal());
    }

    @Test
    void returnedRejection_isReplayedWithItsCode() throws Exception {
        var declined = new Preorders.Declined(4711, "Nothing left for SO-1");
        assertEquals(declined, preorders.preorder("SO-1"));

        stock.setEmpty(false);
        assertEquals(declined, preorders.preorder("SO-1"));
        assertEquals(0, ledger.rows("SO-1"));

        var decision = Deliveries.assertOnce(() -> preorders.preorder("SO-2"), () -> ledger.rows("SO-2"));
        assertEquals(new Preorders.Accepted("SO-2"), decision);
    }

    @Test
    void markNotDone_takesPrecedenceOverReplayOn() {
        assertThrows(OutOfStockException.class, () -> variants.markAndThrow("SO-1"));

        stock.setEmpty(false);
        assertDoesNotThrow(() -> variants.markAndThrow("SO-1"));
    }

    @Test
    void markNotDone_doesNotMarkTheOuterCall() {
        assertEquals("try again later", variants.callInner("SO-1"));

        stock.setEmpty(false);
        assertEquals("try again later", variants.callInner("SO-1"));
        assertTrue(LOG.has(343, "outer-call"));
    }

    @Test
    void caughtExceptionOfACallee_losesTheOrder_andEachRetry() throws Exception {
        assertThrows(TransactionLostException.class, () -> variants.placeWithBonus("SO-1"));
        assertThrows(TransactionLostException.class, () -> variants.placeWithBonus("SO-1"));

        assertEquals(0, ledger.rows("SO-1"));
        assertTrue(LOG.has(800, "order-with-bonus"));
    }

    @Test
    void dryRun_rollsBackWithoutAWarning() throws Exception {
        assertEquals("would work", variants.dryRun("SO-1"));

        assertEquals(0, ledger.rows("SO-1"));
        assertFalse(LOG.has(800, "dry-run"));
    }

    @Test
    void duplicateOfAPendingStage_getsAFailedStage() throws Exception {
        var reply = new CompletableFuture<String>();
        CompletionStage<String> first = variants.await("SO-1", reply);
        CompletionStage<String> duplicate = variants.await("SO-1", reply);

        var failure = assertThrows(ExecutionException.class, () -> valueOf(duplicate));
        assertInstanceOf(OperationInProgressException.class, failure.getCause());
        reply.complete("sent");
        assertEquals("sent", valueOf(first));
    }

    @Test
    void capturedContext_marksAStageAsNotDone() throws Exception {
        var reply = new CompletableFuture<String>();
        CompletionStage<String> first = variants.await("SO-1", reply);
        reply.complete("not yet");
        assertEquals("not yet", valueOf(first));

        assertEquals("sent", valueOf(variants.await("SO-1", CompletableFuture.completedFuture("sent"))));
    }

    private static String valueOf(CompletionStage<String> stage) throws Exception {
        return stage.toCompletableFuture().get(1, TimeUnit.MINUTES);
    }
}
