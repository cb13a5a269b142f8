// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.locks;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;

import io.idempotent.IdempotencyContext;
import io.idempotent.IdempotencyException;
import io.idempotent.IdempotencyRecords;
import io.idempotent.OperationInProgressException;
import io.idempotent.Refusal;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.TestRecords;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The outcomes that docs/tasks/locks.md describes. */
@IdempotentTest
class LocksTest {
    @Inject
    PriceList prices;

    @Inject
    Articles articles;

    @Inject
    PickLists pickLists;

    @Inject
    CatalogUpload catalog;

    @Inject
    LockRelease release;

    @Inject
    Warehouse warehouse;

    @Inject
    IdempotencyRecords records;

    @Inject
    IdempotencyContext context;

    @Inject
    UserTransaction caller;

    @Test
    void lock_skipsAConcurrentCall_andRunsALaterOne() {
        warehouse.duringNextCall(() -> onOtherThread(prices::upload));
        prices.upload();
        assertEquals(List.of("prices"), warehouse.received());

        prices.upload();
        assertEquals(List.of("prices", "prices"), warehouse.received());
    }

    @Test
    void exception_releasesTheLock() {
        warehouse.duringNextCall(() -> {
            throw new IllegalArgumentException();
        });
        assertThrows(IllegalArgumentException.class, prices::upload);

        prices.upload();
        assertEquals(List.of("prices"), warehouse.received());
    }

    @Test
    void sameArticle_waits_andAnotherArticleDoesNot() throws Exception {
        var recount = new FutureTask<>(Executors.callable(() -> articles.recount("tea")));
        warehouse.duringNextCall(() -> {
            startAndLetWait(recount);
            onOtherThread(() -> articles.recount("rice"));
        });

        articles.restock("tea");
        recount.get();

        assertEquals(List.of("recount rice", "restock tea", "recount tea"), warehouse.received());
    }

    @Test
    void lock_isReentrantWithinItsTransaction() {
        warehouse.duringNextCall(() -> articles.recount("tea"));

        articles.restock("tea");

        assertEquals(List.of("recount tea", "restock tea"), warehouse.received());
    }

    @Test
    void lockInsideAnIdempotentMethod_letsOtherKeysWait_andDuplicatesDoNotRun(GoodsReceipts receipts) throws Exception {
        var sameArticle = new FutureTask<>(Executors.callable(() -> receipts.receive("D-2", "tea")));
        warehouse.duringNextCall(() -> {
            startAndLetWait(sameArticle);
            onOtherThread(() -> receipts.receive("D-3", "rice"));
        });

        receipts.receive("D-1", "tea");
        sameArticle.get();
        receipts.receive("D-1", "tea");

        assertEquals(List.of("receive D-3", "receive D-1", "receive D-2"), warehouse.received());
    }

    @Test
    void lockInTheCallersTransaction_isHeldUntilItsCommit() throws Exception {
        var recount = new FutureTask<>(Executors.callable(() -> articles.recount("tea")));
        caller.begin();
        articles.restock("tea");
        startAndLetWait(recount);
        assertEquals(List.of("restock tea"), warehouse.received());

        caller.commit();
        recount.get();
        assertEquals(List.of("restock tea", "recount tea"), warehouse.received());
    }

    @Test
    void waitingDuplicate_getsTheFirstResult_andAnotherOrderItsOwn() throws Exception {
        Callable<String> create = () -> pickLists.create("SO-1");
        var duplicate = new FutureTask<>(create);
        warehouse.duringNextCall(() -> startAndLetWait(duplicate));

        String number = create.call();

        assertEquals(number, duplicate.get());
        assertNotEquals(number, pickLists.create("SO-2"));
        assertEquals(List.of("pick SO-1", "pick SO-2"), warehouse.received());
    }

    @Test
    void waitingDuplicate_runsIfTheFirstCallFails() throws Exception {
        var duplicate = new FutureTask<>(() -> pickLists.create("SO-1"));
        warehouse.duringNextCall(() -> {
            startAndLetWait(duplicate);
            throw new IllegalArgumentException();
        });

        assertThrows(IllegalArgumentException.class, () -> pickLists.create("SO-1"));

        duplicate.get();
        assertEquals(List.of("pick SO-1"), warehouse.received());
    }

    @Test
    void waitingDuplicate_isRejectedAfterTheWaitLimit() {
        Runnable duplicate = () -> assertThrows(OperationInProgressException.class, () -> pickLists.create("SO-1"));
        warehouse.duringNextCall(() -> onOtherThread(duplicate));

        pickLists.create("SO-1");

        assertEquals(List.of("pick SO-1"), warehouse.received());
    }

    @Test
    void pausedUpload_losesItsLockAfterTheLease_andItsFencingTokenIsRejected() {
        warehouse.duringNextCall(() -> onOtherThread(() -> {
            TestRecords.letPass(Duration.ofSeconds(90));
            assertThrows(OperationInProgressException.class, () -> catalog.upload(List.of("early")));
            TestRecords.letPass(Duration.ofSeconds(31));
            catalog.upload(List.of("new"));
        }));

        var rejection = assertThrows(IllegalStateException.class, () -> catalog.upload(List.of("old")));

        assertEquals("A newer attempt has taken over", rejection.getMessage());
        assertEquals(List.of("new"), warehouse.received());
    }

    @Test
    void callThatHasLostItsLock_cannotCommit() {
        warehouse.duringNextCall(() -> onOtherThread(() -> {
            TestRecords.letPass(Duration.ofSeconds(31));
            articles.recount("tea");
        }));

        var rejection = assertThrows(IdempotencyException.class, () -> articles.restock("tea"));

        assertEquals(Refusal.LEASE_LOST, rejection.refusal());
        assertEquals(List.of("recount tea", "restock tea"), warehouse.received());
    }

    @Test
    void releaseByHand_letsTheNextCallRunAtOnce() {
        assertFalse(release.releaseCatalog("ann"));
        warehouse.duringNextCall(() -> onOtherThread(() -> {
            assertTrue(release.releaseCatalog("ann"));
            catalog.upload(List.of("new"));
        }));

        assertThrows(IllegalStateException.class, () -> catalog.upload(List.of("old")));

        assertEquals(List.of("new"), warehouse.received());
        assertFalse(release.releaseCatalog("ann"));
    }

    @Nested
    @IdempotentTest(
            settings = {
                "cookbook.locks.CatalogUpload/upload/Idempotent/lease=5s",
                "cookbook.locks.CatalogUpload/upload/Idempotent/maximumHold=6s"
            })
    class ShortHold {
        @Test
        void lease_isRenewedUntilTheMaximumHold() {
            warehouse.duringNextCall(() -> {
                Instant firstExpiry = leaseExpiry();
                await(() -> leaseExpiry().isAfter(firstExpiry));
                await(() -> !context.isOwner());
            });

            var stopped = assertThrows(IllegalStateException.class, () -> catalog.upload(List.of("one", "two")));

            assertEquals("The upload has lost its lock", stopped.getMessage());
            assertEquals(List.of("one"), warehouse.received());
        }

        private Instant leaseExpiry() {
            return records.running(1).get(0).leaseUntil().orElseThrow();
        }
    }

    private static void onOtherThread(Runnable call) {
        CompletableFuture.runAsync(call, task -> new Thread(task).start()).join();
    }

    private static void startAndLetWait(FutureTask<?> call) {
        Thread thread = new Thread(call);
        thread.start();
        await(() -> thread.getState() == Thread.State.TIMED_WAITING);
    }

    private static void await(BooleanSupplier condition) {
        Instant deadline = Instant.now().plusSeconds(60);
        while (!condition.getAsBoolean()) {
            assertTrue(Instant.now().isBefore(deadline), "The condition did not come true");
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
    }
}
