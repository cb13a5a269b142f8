// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.batch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import io.idempotent.BatchItemException;
import io.idempotent.CallResult;
import io.idempotent.CallResult.Status;
import io.idempotent.IdempotencyException;
import io.idempotent.IdempotentOperation.ItemAction;
import io.idempotent.KeyInvalidException;
import io.idempotent.KeyedCall;
import io.idempotent.Refusal;
import io.idempotent.TransactionBoundary;
import io.idempotent.internal.feature.batch.BatchDriver.Boundary;
import io.idempotent.internal.feature.batch.BatchDriver.Item;
import io.idempotent.internal.feature.tenant.TenantCheck;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.support.types.NotThreadSafe;
import org.jspecify.annotations.Nullable;

/**
 * Turns an application's list into calls, and runs them either all or nothing, or with a separate result for each item.
 * An instance is used once, by one thread.
 */
@NotThreadSafe
public final class Batch<E> {
    /** The most items of {@code runBatch}, which holds all of them in memory until its commit. */
    private static final int MAX_ATOMIC_ITEMS = 25_000;

    /** The most items that {@code runEach} holds in memory, and runs in one transaction. */
    private static final int PIECE = 1000;

    private final BatchServices services;
    private final TenantCheck tenantCheck;
    private final Operation operation;
    private final List<E> values;
    private final Function<? super E, ? extends KeyedCall<?>> key;
    private final ItemAction<? super E> work;
    private final BatchFailures failures;

    private final List<Item> items = new ArrayList<>();
    private final Set<String> tenants = new HashSet<>();
    private final List<@Nullable CallResult<E>> results = new ArrayList<>();

    /** The call of the first item, whose tenant all others must have. */
    private Optional<Call> first = Optional.empty();

    public Batch(
            BatchServices services,
            TenantCheck tenantCheck,
            Operation operation,
            List<? extends E> values,
            Function<? super E, ? extends KeyedCall<?>> key,
            ItemAction<? super E> work) {
        this.services = services;
        this.tenantCheck = tenantCheck;
        this.operation = operation;
        this.values = new ArrayList<>(values);
        this.key = key;
        this.work = work;
        this.failures = new BatchFailures(operation);
    }

    // The following methods implement runBatch, in which all items commit or none does.

    public List<E> runAll(Boundary boundary, boolean joins) throws Exception {
        requireRollback();
        if (values.size() > MAX_ATOMIC_ITEMS) {
            throw new IllegalArgumentException("Operation '" + operation.name() + "': runBatch() takes at most "
                    + MAX_ATOMIC_ITEMS + " items, but got " + values.size()
                    + "; use runEach(), which commits in pieces, or one call whose key names the whole list");
        }
        for (int index = 0; index < values.size(); index++) {
            Optional<Exception> unusable = readKey(index);
            if (unusable.isPresent()) {
                nameItem(unusable.get(), index);
                throw unusable.get();
            }
        }
        if (items.isEmpty()) {
            return List.of();
        }
        requireOneTenant();
        BatchTransaction transaction = new BatchTransaction(services);
        try {
            List<E> ran = new ArrayList<>();
            transaction
                    .run(items, boundary, joins, new BatchRetries.OfClaims())
                    .forEach(index -> ran.add(values.get(index)));
            return Collections.unmodifiableList(ran);
        } catch (Throwable failure) {
            transaction.driver().failedItem().ifPresent(index -> nameItem(failure, index));
            throw failure;
        }
    }

    /**
     * Tells the application which item failed, by adding a suppressed exception with the item's index. It is not added
     * twice, because an application may throw the same exception instance repeatedly.
     */
    private static void nameItem(Throwable failure, int index) {
        if (Stream.of(failure.getSuppressed())
                .noneMatch(known -> known instanceof BatchItemException item && item.index() == index)) {
            failure.addSuppressed(new BatchItemException(index));
        }
    }

    // The following methods implement runEach, which reports a separate result for each item.

    public List<CallResult<E>> runEach(Boundary boundary) throws Exception {
        requireRollback();
        requireNoTransaction();
        IndependentItems each = new IndependentItems(services, operation, boundary, this::report);
        results.addAll(Collections.nCopies(values.size(), null));
        for (int from = 0; from < values.size(); from += PIECE) {
            readPiece(from, Math.min(values.size(), from + PIECE));
            each.run(items);
        }
        return results.stream().map(Objects::requireNonNull).toList();
    }

    private void readPiece(int from, int to) throws Exception {
        items.clear();
        for (int index = from; index < to; index++) {
            Optional<Exception> unusable = readKey(index);
            if (unusable.isPresent()) {
                failures.throwIfNoItemIsAtFault(unusable.get());
                report(index, Status.FAILED, unusable);
            }
        }
        requireOneTenant();
    }

    private void report(int index, Status status, Optional<Exception> failure) {
        results.set(index, new CallResult<>(status, values.get(index), failure));
    }

    private void requireNoTransaction() {
        if (services.isInTransaction()) {
            throw IdempotencyException.of(
                    Refusal.INVALID_OPERATION,
                    operation.name(),
                    "runEach() commits its own transactions, but its caller is in one. Give the caller NOT_SUPPORTED, or use runBatch().",
                    null);
        }
    }

    // The following methods serve both runBatch and runEach.

    /**
     * Reads the key of the value at the index and adds an item for it. Returns the exception if the key is unusable.
     */
    private Optional<Exception> readKey(int index) {
        E value = values.get(index);
        KeyedCall<?> named;
        try {
            named = key.apply(value);
        } catch (Exception failure) {
            return Optional.of(failure);
        }
        if (!(named instanceof BatchItem keyed && keyed.belongsTo(operation.name()))) {
            throw new IllegalArgumentException("Operation '" + operation.name()
                    + "': the key function of a batch must return key(...) of the same operation, but did not at index "
                    + index);
        }
        keyed.namedAs().ifPresent(tenants::add);
        try {
            Call call = keyed.asBatchItem();
            items.add(new Item(index, call, () -> tenantCheck.runItem(call, work, value)));
            return Optional.empty();
        } catch (KeyInvalidException unusable) {
            return Optional.of(unusable);
        }
    }

    private void requireOneTenant() {
        first = first.or(() -> items.stream().map(Item::call).findFirst());
        if (first.isEmpty()) {
            return;
        }
        Optional<String> tenant = first.get().origin().tenant();
        if (items.stream().anyMatch(item -> !item.call().origin().tenant().equals(tenant))) {
            throw new IllegalArgumentException("Operation '" + operation.name()
                    + "': the items of a batch have different tenants; run a batch for each tenant");
        }
        tenantCheck.requireSame(first.get(), tenants);
    }

    /** Rejects the operation if it has an option under which a failed call is not rolled back completely. */
    private void requireRollback() {
        List<String> options = new ArrayList<>();
        if (operation.transaction() == TransactionBoundary.NOT_SUPPORTED) {
            options.add("transaction(NOT_SUPPORTED)");
        }
        if (operation.reconciles()) {
            options.add("recovery(RECONCILE)");
        }
        if (!operation.definition().replayOn().isEmpty()) {
            options.add("replayOn");
        }
        if (!operation.rules().dontRollbackOn().isEmpty()) {
            options.add("dontRollbackOn");
        }
        if (!options.isEmpty()) {
            throw IdempotencyException.of(
                    Refusal.INVALID_OPERATION,
                    operation.name(),
                    "a batch rolls back after any failure, which rules out " + String.join(" and ", options)
                            + ". Call run() for each item instead.",
                    null);
        }
    }
}
