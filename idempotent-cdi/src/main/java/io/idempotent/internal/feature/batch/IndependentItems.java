// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.batch;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

import io.idempotent.CallResult.Status;
import io.idempotent.IdempotencyException;
import io.idempotent.OperationInProgressException;
import io.idempotent.internal.feature.batch.BatchDriver.Boundary;
import io.idempotent.internal.feature.batch.BatchDriver.Item;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.protocol.store.CustomStore;
import io.idempotent.internal.server.TransactionTimeout;
import io.idempotent.internal.support.types.NotThreadSafe;
import io.idempotent.spi.Digest;

/**
 * Runs the items of {@code runEach}, which can fail independently. An instance serves all pieces of one batch, on one
 * thread.
 */
@NotThreadSafe
final class IndependentItems {
    /** A transaction tries this many times the items of the last one that did not fail. */
    private static final int GROWTH = 4;

    /** Takes the result of the item that has an index in the application's list. */
    interface Results {
        void report(int index, Status status, Optional<Exception> failure);
    }

    private final BatchServices services;
    private final Operation operation;
    private final Boundary boundary;
    private final Results results;
    private final BatchFailures failures;

    /**
     * The keys of the items that were running when the batch's transaction timed out, each with the exception to
     * report. These items are not run again. They may have continued to write after the timeout's rollback, and a
     * connection pool may have committed those later writes.
     */
    private final Map<Digest, IdempotencyException> timedOut = new HashMap<>();

    /** The index of the item that has failed the last shared transaction, unless it only met a conflict. */
    private OptionalInt suspect = OptionalInt.empty();

    private boolean hasMetHeldKey;

    /** The most items that may share a transaction. It only shrinks, so that later pieces are not rejected again. */
    private int mostShared = Integer.MAX_VALUE;

    IndependentItems(BatchServices services, Operation operation, Boundary boundary, Results results) {
        this.services = services;
        this.operation = operation;
        this.boundary = boundary;
        this.results = results;
        this.failures = new BatchFailures(operation);
    }

    /**
     * Runs the items in their order, in as few transactions as their failures allow. If one item fails a transaction,
     * those before it share a new one, and it runs alone. The next transaction then tries fewer items, so that many
     * failures do not claim the keys of all later items again and again.
     */
    void run(List<Item> items) throws Exception {
        List<Item> rest = items;
        int share = items.size();
        while (!rest.isEmpty()) {
            List<Item> group = rest.subList(0, Math.min(Math.min(share, mostShared), rest.size()));
            Trial trial = tryTogether(group);
            int done = group.size();
            if (trial instanceof Trial.FailedBy bad) {
                List<Item> before = group.subList(0, bad.place());
                finish(before, tryTogether(before));
                runAlone(group.get(bad.place()));
                done = bad.place() + 1;
            } else {
                finish(group, trial);
            }
            int good = trial instanceof Trial.FailedBy bad ? bad.place() : done;
            share = Math.max(1, GROWTH * good);
            rest = rest.subList(done, rest.size());
        }
    }

    /** Runs the items of a group, unless its trial has committed them. */
    private void finish(List<Item> group, Trial trial) throws Exception {
        switch (trial) {
            case Trial.Committed _ -> {}
            case Trial.TooLarge _ -> {
                mostShared = Math.ceilDiv(group.size(), 2);
                run(group);
            }
            case Trial.FailedBy _, Trial.NotShared _ -> runEachAlone(group);
        }
    }

    private void runEachAlone(List<Item> group) throws Exception {
        for (Item item : group) {
            runAlone(item);
        }
    }

    /** What has come of running a group of items in one transaction. */
    private sealed interface Trial {
        record Committed() implements Trial {}

        /** The item at this place of the group has failed, and nothing speaks against the others. */
        record FailedBy(int place) implements Trial {}

        /** Nothing has committed, because the database has no room for the keys of so many items. */
        record TooLarge() implements Trial {}

        /** Nothing has committed, and each item needs a transaction of its own. */
        record NotShared() implements Trial {}
    }

    /**
     * Tries to run a group of items in one transaction. If that fails, its {@code IdempotencyEvent}s are dropped,
     * because each item fires a new one. In a runtime without transactions, a failure could not be rolled back, so no
     * item runs here.
     */
    private Trial tryTogether(List<Item> group) throws Exception {
        if (group.size() < 2
                || group.stream()
                        .anyMatch(item -> timedOut.containsKey(item.call().digest()))) {
            return new Trial.NotShared();
        }
        requireNoInterrupt();
        Queue<Runnable> events = new ConcurrentLinkedQueue<>();
        BatchDriver batch = services.newBatch();
        AtomicBoolean canRollBack = new AtomicBoolean();
        Boundary onlyInTransaction = all -> boundary.around(() -> {
            canRollBack.set(services.isInTransaction());
            return canRollBack.get() ? all.call() : null;
        });
        BatchDeadline deadline = new BatchDeadline(System::nanoTime, TransactionTimeout::current);
        List<Item> timed = group.stream()
                .map(item -> new Item(item.index(), item.call(), () -> deadline.run(item.work())))
                .toList();
        try {
            Set<Integer> ran = batch.run(timed, onlyInTransaction, false, events::add);
            if (!canRollBack.get()) {
                return new Trial.NotShared();
            }
            reportDone(group, ran);
            return new Trial.Committed();
        } catch (Exception failure) {
            failures.requireRepeatable(batch, failure);
            boolean isOutOfTime = recordTimeout(batch, failure) || deadline.hasAborted();
            hasMetHeldKey |= failure instanceof OperationInProgressException;
            if (batch.phase() == BatchDriver.Phase.RUNNING && !failures.isConflict(failure)) {
                suspect = batch.failedItem();
            }
            events.clear();
            if (BatchFailures.hasTooManyKeys(failure) && !isOutOfTime) {
                return new Trial.TooLarge();
            }
            int place = group.stream()
                    .map(Item::index)
                    .toList()
                    .indexOf(batch.failedItem().orElse(-1));
            return place >= 0 && !isOutOfTime && failures.concernsOnlyItsItem(failure)
                    ? new Trial.FailedBy(place)
                    : new Trial.NotShared();
        } finally {
            events.forEach(Runnable::run);
        }
    }

    private void requireNoInterrupt() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("Operation '" + operation.name() + "': the batch was interrupted");
        }
    }

    private void runAlone(Item item) throws Exception {
        requireNoInterrupt();
        BatchTransaction transaction = new BatchTransaction(services);
        Optional<IdempotencyException> rejection = Optional.ofNullable(
                        timedOut.get(item.call().digest()))
                .or(() -> hasMetHeldKey ? transaction.driver().rejectionIfHeld(item.call()) : Optional.empty());
        if (rejection.isPresent()) {
            transaction.driver().reject(item.call(), rejection.get());
            Status status =
                    rejection.get() instanceof OperationInProgressException ? Status.IN_PROGRESS : Status.FAILED;
            results.report(item.index(), status, Optional.of(rejection.get()));
            return;
        }
        try {
            reportDone(List.of(item), transaction.run(List.of(item), boundary, false, retriesOf(item)));
        } catch (Exception failure) {
            BatchDriver batch = transaction.driver();
            Status status = recordTimeout(batch, failure) ? Status.FAILED : failures.statusOfOnlyItem(batch, failure);
            hasMetHeldKey |= status == Status.IN_PROGRESS;
            results.report(item.index(), status, Optional.of(failure));
        }
    }

    private BatchRetries retriesOf(Item item) {
        boolean hasFailed = suspect.equals(OptionalInt.of(item.index()));
        return operation.store() instanceof CustomStore
                ? new BatchRetries.OfCustomStoreItem(failures, services.pause(), hasFailed)
                : new BatchRetries.OfItem(failures);
    }

    private boolean recordTimeout(BatchDriver batch, Exception failure) throws Exception {
        Optional<Call> call = batch.timedOutCall();
        if (call.isPresent()) {
            timedOut.put(call.get().digest(), failures.ofTimedOutItem(batch, failure));
        }
        return call.isPresent();
    }

    private void reportDone(List<Item> done, Set<Integer> ran) {
        for (Item item : done) {
            results.report(item.index(), ran.contains(item.index()) ? Status.RAN : Status.REPLAYED, Optional.empty());
        }
    }
}
