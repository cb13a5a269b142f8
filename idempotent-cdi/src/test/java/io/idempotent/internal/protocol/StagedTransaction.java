// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import io.idempotent.internal.protocol.Transaction.End;

/** The test decides when, how and on which thread this transaction ends. */
public class StagedTransaction implements Transaction {
    private final StagedTransactions all;
    private final List<Consumer<End>> receivers = new CopyOnWriteArrayList<>();
    private final List<Runnable> last = new CopyOnWriteArrayList<>();
    private final List<Runnable> work = new CopyOnWriteArrayList<>();
    private final Map<Object, Object> resources = new ConcurrentHashMap<>();
    private volatile boolean rollbackOnly;
    private volatile boolean ended;

    public StagedTransaction(StagedTransactions all) {
        this.all = all;
    }

    public boolean hasEnded() {
        return ended;
    }

    public boolean isRollbackOnly() {
        return rollbackOnly;
    }

    /** Registers a write that takes effect only if the transaction commits. */
    public void does(Runnable step) {
        work.add(step);
    }

    public void commit() {
        if (rollbackOnly) {
            rollback();
            return;
        }
        last.forEach(Runnable::run);
        work.forEach(Runnable::run);
        end(End.COMMITTED);
    }

    public void rollback() {
        end(End.ROLLED_BACK);
    }

    /** Commits, but reports an unknown outcome, as if the database's reply were lost. */
    public void commitUnheard() {
        work.forEach(Runnable::run);
        end(End.UNKNOWN);
    }

    /** Rolls back, but reports an unknown outcome, as if the database's reply were lost. */
    void rollbackUnheard() {
        end(End.UNKNOWN);
    }

    /** Rolls back, although the transaction manager reports a commit. */
    public void rollbackButReportACommit() {
        end(End.COMMITTED);
    }

    private void end(End how) {
        ended = true;
        receivers.forEach(receiver -> receiver.accept(how));
    }

    @Override
    public boolean isActive() {
        return !ended && all.isCurrent(this) && !rollbackOnly;
    }

    @Override
    public void setRollbackOnly() {
        rollbackOnly = true;
    }

    @Override
    public void onEnd(Consumer<End> receiver) {
        receivers.add(receiver);
    }

    @Override
    public void beforeCommit(Runnable step) {
        last.add(step);
    }

    @Override
    public void put(Object key, Object value) {
        if (ended) {
            throw new IllegalStateException("The transaction has ended");
        }
        resources.put(key, value);
    }

    @Override
    public Optional<Object> get(Object key) {
        return Optional.ofNullable(resources.get(key));
    }
}
