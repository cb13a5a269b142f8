// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Tracks which transaction the test has assigned to each thread. */
public final class StagedTransactions implements Supplier<Optional<Transaction>> {
    private final Map<Thread, StagedTransaction> current = new ConcurrentHashMap<>();

    public StagedTransaction begin() {
        StagedTransaction begun = new StagedTransaction(this);
        enter(begun);
        return begun;
    }

    public void enter(StagedTransaction transaction) {
        current.put(Thread.currentThread(), transaction);
    }

    /** The calling thread is in no transaction from now on, as when one is suspended. */
    public void leave() {
        current.remove(Thread.currentThread());
    }

    boolean isCurrent(StagedTransaction transaction) {
        return current.get(Thread.currentThread()) == transaction;
    }

    public StagedTransaction staged() {
        return current.get(Thread.currentThread());
    }

    @Override
    public Optional<Transaction> get() {
        return Optional.ofNullable(staged())
                .filter(transaction -> !transaction.hasEnded())
                .map(Transaction.class::cast);
    }
}
