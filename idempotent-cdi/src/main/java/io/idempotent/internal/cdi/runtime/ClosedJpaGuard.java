// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.runtime;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import io.idempotent.internal.cdi.lookup.CdiLookup;
import io.idempotent.internal.protocol.state.Transaction;
import io.idempotent.internal.support.platform.QuarkusJpa;
import io.idempotent.internal.tx.ServerTransactions;

/**
 * Fails the commit of a transaction that has used JPA, if a shutdown has closed JPA since. Otherwise a call would be
 * recorded as done without its writes (see {@link QuarkusJpa}). {@link GracefulShutdown} cannot prevent that, because a
 * call may begin during its wait, or outlast it. This class is thread-safe.
 */
public final class ClosedJpaGuard {
    private final CdiLookup server;
    private final Supplier<Optional<Transaction>> transactions;

    /** These factories were open when the shutdown began. The list is empty until then. */
    private volatile List<?> factories = List.of();

    private ClosedJpaGuard(CdiLookup server) {
        this.server = server;
        this.transactions = ServerTransactions.of(server);
    }

    /** Returns a guard on Quarkus with JPA, and empty on any other runtime. */
    static Optional<ClosedJpaGuard> createIfNeeded(CdiLookup server) {
        return QuarkusJpa.isPresent() ? Optional.of(new ClosedJpaGuard(server)) : Optional.empty();
    }

    /** Begins to watch the application's factories. The shutdown calls this method before Quarkus closes them. */
    public void watchFactories() {
        factories = server.findInstances(QuarkusJpa.loadFactoryType()).stream()
                .filter(QuarkusJpa::isOpen)
                .toList();
    }

    /** Returns the calling thread's transaction, if it has one, and adds the check to that transaction's commit. */
    public Optional<Transaction> guardCurrentTransaction() {
        Optional<Transaction> current = transactions.get();
        current.filter(found -> found.isActive() && found.get(this).isEmpty()).ifPresent(this::addCheck);
        return current;
    }

    private void addCheck(Transaction transaction) {
        try {
            transaction.beforeCommit(this::requireFlush);
            transaction.put(this, true);
        } catch (RuntimeException rejected) {
            // A transaction that a timeout has just rolled back needs no check.
            if (transaction.isActive()) {
                throw rejected;
            }
        }
    }

    /** Runs after Hibernate's flush. If the factories are still open now, they were open during that flush. */
    private void requireFlush() {
        if (!factories.stream().allMatch(QuarkusJpa::isOpen) && QuarkusJpa.mayHaveJoinedTransaction()) {
            throw new IllegalStateException("The shutdown has closed JPA, so this transaction may lack its writes, and"
                    + " is rolled back. Retry the call on another node, or after the restart.");
        }
    }
}
