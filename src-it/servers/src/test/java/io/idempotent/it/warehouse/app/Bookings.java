// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse.app;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.AfterCommitTasks;
import io.idempotent.CallResult;
import io.idempotent.DocumentNumbers;
import io.idempotent.Idempotency;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.OperationInProgressException;

/** Has the business logic. A method returns the receipt of the work that took effect, or one of the constants. */
@ApplicationScoped
public class Bookings {
    /** The result of a call whose lock was taken. */
    public static final String SKIPPED = "skipped";

    /** The result of a job that another call has run or is running. */
    public static final String NOT_DUE = "not-due";

    /** The result of a batch. Its items can have the receipts of different tries. */
    public static final String IMPORTED = "imported";

    private static final Duration MAIL = Duration.ofMillis(500);
    private static final int LABELS = 100;

    @Inject
    Locks locks;

    @Inject
    Stock stock;

    @Inject
    AfterCommitTasks afterCommit;

    @Inject
    DocumentNumbers numbers;

    @Inject
    Idempotency idempotency;

    private IdempotentOperation<Void> importing;
    private IdempotentOperation<Void> scanning;

    @PostConstruct
    void defineOperations() {
        importing = idempotency.operation("import").build();
        scanning =
                idempotency.operation("scan").retention(Duration.ofSeconds(1)).build();
    }

    public String restock(Slip slip) {
        restock(slip, slip.article());
        return slip.receipt();
    }

    private void restock(Slip slip, String article) {
        locks.onArticle(article, () -> stock.addOne(slip, article));
    }

    public String restockAndMail(Slip slip) {
        locks.onArticle(slip.article(), () -> {
            stock.addOne(slip, slip.article());
            afterCommit.run(() -> Stock.pause(MAIL));
        });
        return slip.receipt();
    }

    @Transactional
    @Idempotent(
            name = "receive",
            key = "#{slip.key}",
            payload = {})
    public String receive(Slip slip) {
        return restock(slip);
    }

    /** Follows the manual's recipe for several entities at once. The caller has a transaction. */
    public String transfer(Slip slip) {
        slip.articles().stream().sorted().forEach(article -> locks.onArticle(article, () -> {}));
        slip.articles().forEach(article -> stock.addOne(slip, article));
        return slip.receipt();
    }

    /** The receipt of an order is its document number. */
    public String order(Slip slip) {
        return restock(slip.withReceipt("order-" + numbers.next("order")));
    }

    public String importEach(Slip slip) throws Exception {
        List<String> articles = slip.articles().stream().sorted().toList();
        List<CallResult<String>> results = importing.runEach(
                articles, article -> importing.key(slip.key(), article), article -> restock(slip, article));
        for (CallResult<String> result : results) {
            if (result.status() == CallResult.Status.FAILED) {
                throw result.failure().orElseThrow();
            }
            if (result.status() == CallResult.Status.IN_PROGRESS) {
                throw new OperationInProgressException("import", Duration.ofSeconds(1));
            }
        }
        return IMPORTED;
    }

    /** Leaves many records that expire at once. With so many in a small table, a purge can turn into a table scan. */
    public void scanLabels() throws Exception {
        List<UUID> labels = Stream.generate(UUID::randomUUID).limit(LABELS).toList();
        scanning.runBatch(labels, label -> scanning.key(label), label -> {});
    }

    public String runJob(Slip slip) {
        return hasRun(work -> locks.onceADay(slip.key(), work), () -> restock(slip)) ? slip.receipt() : NOT_DUE;
    }

    public String reprice(Slip slip) {
        String price = slip.article();
        return hasRun(work -> locks.onPrice(price, work), () -> stock.addOne(slip, price)) ? slip.receipt() : SKIPPED;
    }

    public String recount(Slip slip) {
        locks.onShelf(slip.article(), () -> stock.addOne(slip, slip.article()));
        return slip.receipt();
    }

    private static boolean hasRun(Consumer<Runnable> lock, Runnable work) {
        AtomicBoolean hasRun = new AtomicBoolean();
        lock.accept(() -> {
            work.run();
            hasRun.set(true);
        });
        return hasRun.get();
    }
}
