// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.jpa;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Supplier;

import io.idempotent.internal.declaration.CdiLookup;
import io.idempotent.internal.protocol.CommitCondition;
import io.idempotent.internal.protocol.Transaction;
import io.idempotent.internal.server.helidon.Helidon;
import io.idempotent.internal.server.jpa.HibernateFactories;
import io.idempotent.internal.server.jpa.HibernateSessions;
import io.idempotent.internal.server.quarkus.Quarkus;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.internal.tx.JtaTransaction;
import io.idempotent.internal.tx.ServerTransactions;

/**
 * Fails the commit of a transaction that may have used Hibernate, if a shutdown or an undeployment has closed Hibernate
 * since. Otherwise a call would be recorded as done without its writes (see {@link HibernateFactories}).
 * {@code GracefulShutdown} cannot prevent that, because a call may begin during its wait, or outlast it. This class is
 * thread-safe.
 */
public final class ClosedJpaGuard {
    private final HibernateFactories factories;
    private final Supplier<Optional<Transaction>> transactions;

    /**
     * These JTA factories were open during the shutdown. The set is empty until then, because a running application may close
     * a factory that it does not need any more.
     */
    private final Set<Object> watched = new CopyOnWriteArraySet<>();

    /** This flag also covers a resource-local unit, whose transactions the guard cannot check. */
    private volatile boolean hasSeenFactory;

    private ClosedJpaGuard(HibernateFactories factories, Supplier<Optional<Transaction>> transactions) {
        this.factories = factories;
        this.transactions = transactions;
    }

    /** Returns a guard if one of the application's modules can use Hibernate. */
    public static Optional<ClosedJpaGuard> createIfNeeded(CdiLookup server, List<ClassLoader> modules) {
        return HibernateFactories.of(modules, server::findInstances)
                .map(factories -> new ClosedJpaGuard(factories, ServerTransactions.of(server)));
    }

    /** Watches the factories that are open now. The shutdown calls this method before the runtime closes them. */
    public void watchFactories() {
        HibernateSessions.loadClasses();
        for (Object factory : factories.findOpen()) {
            hasSeenFactory = true;
            if (HibernateFactories.mayUseJta(factory)) {
                watched.add(factory);
            }
        }
    }

    /** Returns whether the runtime fires an event for each transaction that begins inside an idempotent method. */
    public static boolean canSeeInnerTransactions() {
        return Quarkus.hasHibernateWithJta() || Helidon.hasHibernateWithJta();
    }

    /**
     * Warns of the calls that outlast the library on an application server. Such a call cannot be recorded as done after
     * its transaction any more, but its caller can still get a result.
     */
    public void warnOfUnguardedCalls(List<String> operations) {
        if (!operations.isEmpty() && hasSeenFactory && !canSeeInnerTransactions()) {
            Warnings.log(new Problem(
                    Message.INNER_TRANSACTIONS_UNGUARDED,
                    "shutdown",
                    "The server closes Hibernate during calls of " + new TreeSet<>(operations) + ". Their own"
                            + " transactions are safe. But a transaction that begins and ends inside such a method can now"
                            + " commit without its writes. Call flush() at the end of it, or put @Transactional on the"
                            + " idempotent method, and let the inner work join that transaction."));
        }
    }

    /** Returns the calling thread's transaction, if it has one, and adds the check to that transaction's commit. */
    public Optional<Transaction> guardCurrentTransaction() {
        Optional<Transaction> current = transactions.get();
        current.filter(found -> found.isActive() && found.get(this).isEmpty()).ifPresent(this::addCheck);
        return current;
    }

    private void addCheck(Transaction transaction) {
        List<Object> unused = findUnusedFactories(transaction);
        try {
            new CommitCondition(() -> requireFlush(transaction, unused)).addTo(transaction);
            transaction.put(this, true);
        } catch (RuntimeException rejected) {
            // A transaction that a timeout has just rolled back needs no check.
            if (transaction.isActive()) {
                throw rejected;
            }
        }
    }

    /**
     * Returns the factories that were closed before the call, and so cannot take its writes. On an application server,
     * the application itself has closed them, for example tenant by tenant. Quarkus and Helidon close theirs while calls
     * still begin, so the caller may already have loaded an entity that the call changes.
     */
    private List<Object> findUnusedFactories(Transaction transaction) {
        List<Object> closed = findClosedFactories();
        return !closed.isEmpty() && canSeeInnerTransactions() && mayHaveSession(transaction) ? List.of() : closed;
    }

    /** Its last run follows Hibernate's flush. If the factories are still open then, they were open during that flush. */
    private void requireFlush(Transaction transaction, List<Object> unused) {
        if (!unused.containsAll(findClosedFactories()) && mayHaveSession(transaction)) {
            throw new IllegalStateException("The shutdown has closed JPA, so this transaction may lack its writes, and"
                    + " is rolled back. Retry the call on another node, or after the restart.");
        }
    }

    private List<Object> findClosedFactories() {
        return watched.stream()
                .filter(factory -> !HibernateFactories.isOpen(factory))
                .toList();
    }

    private static boolean mayHaveSession(Transaction transaction) {
        return !(transaction instanceof JtaTransaction jta) || HibernateSessions.mayHaveJoined(jta.key());
    }
}
