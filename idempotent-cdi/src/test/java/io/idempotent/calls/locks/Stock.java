// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.locks;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;

import io.idempotent.AfterCommitTasks;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.Recovery;
import io.idempotent.TransactionBoundary;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;

/** Has a lock of each kind, and counters to change under them. A call runs its work only if it gets the key. */
@ApplicationScoped
public class Stock {
    static final String TABLE = "CREATE TABLE stock (article VARCHAR(100) NOT NULL PRIMARY KEY, total INTEGER)";

    /** The check of the snapshot is off for the operations whose work reads with FOR UPDATE. */
    static final String SUPPRESSED_CHECKS = "careful-wait:735,careful-skip:735";

    @Inject
    DataSource source;

    @Inject
    IdempotencyContext context;

    @Inject
    TransactionSynchronizationRegistry registry;

    @Inject
    AfterCommitTasks afterCommit;

    @Inject
    Idempotency idempotency;

    @Transactional(rollbackOn = Exception.class)
    @Idempotent(
            name = "wait",
            key = "#{article}",
            whenSucceeded = WhenSucceeded.RUN_AGAIN,
            whenInProgress = WhenInProgress.WAIT,
            recovery = Recovery.RETRY,
            waitLimit = "20s")
    public <T> T await(String article, Callable<T> work) throws Exception {
        return work.call();
    }

    @Transactional(rollbackOn = Exception.class)
    @Idempotent(
            name = "careful-wait",
            key = "#{article}",
            whenSucceeded = WhenSucceeded.RUN_AGAIN,
            whenInProgress = WhenInProgress.WAIT,
            recovery = Recovery.RETRY,
            waitLimit = "20s")
    public <T> T awaitCarefully(String article, Callable<T> work) throws Exception {
        return work.call();
    }

    @Transactional(rollbackOn = Exception.class)
    @Idempotent(
            name = "brief-wait",
            key = "#{article}",
            whenSucceeded = WhenSucceeded.RUN_AGAIN,
            whenInProgress = WhenInProgress.WAIT,
            recovery = Recovery.RETRY,
            waitLimit = "50ms")
    public <T> T awaitBriefly(String article, Callable<T> work) throws Exception {
        return work.call();
    }

    @Transactional(rollbackOn = Exception.class)
    @Idempotent(
            name = "skip",
            key = "#{article}",
            whenSucceeded = WhenSucceeded.RUN_AGAIN,
            whenInProgress = WhenInProgress.SKIP,
            recovery = Recovery.RETRY)
    public Optional<Integer> skip(String article, Callable<Integer> work) throws Exception {
        return Optional.of(work.call());
    }

    @Transactional(rollbackOn = Exception.class)
    @Idempotent(
            name = "careful-skip",
            key = "#{article}",
            whenSucceeded = WhenSucceeded.RUN_AGAIN,
            whenInProgress = WhenInProgress.SKIP,
            recovery = Recovery.RETRY)
    public Optional<Integer> skipCarefully(String article, Callable<Integer> work) throws Exception {
        return Optional.of(work.call());
    }

    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "reject", key = "#{article}", whenSucceeded = WhenSucceeded.RUN_AGAIN, recovery = Recovery.RETRY)
    public int reject(String article, Callable<Integer> work) throws Exception {
        return work.call();
    }

    /** Without a caller's transaction, the work commits by itself. */
    @Idempotent(
            name = "bare-wait",
            key = "#{article}",
            whenSucceeded = WhenSucceeded.RUN_AGAIN,
            whenInProgress = WhenInProgress.WAIT,
            recovery = Recovery.RETRY,
            waitLimit = "20s")
    public int awaitWithoutTransaction(String article, Callable<Integer> work) throws Exception {
        return work.call();
    }

    @Idempotent(
            name = "bare-reject",
            key = "#{article}",
            whenSucceeded = WhenSucceeded.RUN_AGAIN,
            recovery = Recovery.RETRY)
    public int rejectWithoutTransaction(String article, Callable<Integer> work) throws Exception {
        return work.call();
    }

    /** A call without a transaction reserves the key, and one in its caller's transaction runs as a batch. */
    public int rejectOrRunBatch(String article, Callable<Integer> work) throws Exception {
        IdempotentOperation<Void> lock = idempotency
                .operation("batch-reject")
                .whenSucceeded(WhenSucceeded.RUN_AGAIN)
                .transaction(TransactionBoundary.REQUIRED)
                .recovery(Recovery.RETRY)
                .build();
        AtomicInteger total = new AtomicInteger();
        if (registry.getTransactionKey() == null) {
            lock.key(article).run(() -> total.set(work.call()));
        } else {
            lock.runBatch(List.of(article), item -> lock.key(item), item -> total.set(work.call()));
        }
        return total.get();
    }

    /** This is no lock: a duplicate waits for the first call's result. */
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(
            name = "once",
            key = "#{article}",
            whenInProgress = WhenInProgress.WAIT,
            recovery = Recovery.RETRY,
            waitLimit = "20s")
    public int once(String article, Callable<Integer> work) throws Exception {
        return work.call();
    }

    @Transactional(value = Transactional.TxType.REQUIRES_NEW, rollbackOn = Exception.class)
    @Idempotent(
            name = "wait-apart",
            key = "#{article}",
            whenSucceeded = WhenSucceeded.RUN_AGAIN,
            whenInProgress = WhenInProgress.WAIT,
            recovery = Recovery.RETRY,
            waitLimit = "20s")
    public int awaitInNewTransaction(String article, Callable<Integer> work) throws Exception {
        return work.call();
    }

    @Transactional(value = Transactional.TxType.REQUIRES_NEW, rollbackOn = Exception.class)
    @Idempotent(
            name = "once-apart",
            key = "#{article}",
            whenInProgress = WhenInProgress.WAIT,
            recovery = Recovery.RETRY,
            waitLimit = "20s")
    public int onceInNewTransaction(String article, Callable<Integer> work) throws Exception {
        return work.call();
    }

    @Transactional(rollbackOn = Exception.class)
    @Idempotent(
            name = "job",
            key = "#{article}",
            period = "1d",
            whenInProgress = WhenInProgress.WAIT,
            waitLimit = "20s")
    public void onceADay(String article, Callable<Integer> work) throws Exception {
        work.call();
    }

    public long readFencingToken() {
        return context.fence().orElseThrow();
    }

    public void markForRollback() {
        registry.setRollbackOnly();
    }

    void runAfterCommit(Runnable task) {
        afterCommit.run(task);
    }

    /** Registers the task as the servers register an observer with {@code during = AFTER_COMPLETION}. */
    void observeCompletion(Runnable task) throws Exception {
        com.arjuna.ats.jta.TransactionManager.transactionManager()
                .getTransaction()
                .registerSynchronization(new Synchronization() {
                    @Override
                    public void beforeCompletion() {
                        // The observer runs only after the transaction.
                    }

                    @Override
                    public void afterCompletion(int status) {
                        task.run();
                    }
                });
    }

    /** Runs work while the transaction's connection leads to another database, as that of another tenant does. */
    <T> T inOtherDatabase(Callable<T> work) throws Exception {
        try (Connection connection = source.getConnection()) {
            String own = connection.getCatalog();
            connection.setCatalog("information_schema");
            try {
                return work.call();
            } finally {
                connection.setCatalog(own);
            }
        }
    }

    /** Begins the caller's transaction, as the container does for an EJB. */
    @Transactional(rollbackOn = Exception.class)
    public <T> T inTransaction(Callable<T> work) throws Exception {
        return work.call();
    }

    public void create(String article) throws SQLException {
        execute("INSERT INTO stock (total, article) VALUES (?, ?)", 0, article);
    }

    public void setTotal(String article, int total) throws SQLException {
        execute("UPDATE stock SET total = ? WHERE article = ?", total, article);
    }

    public int readTotal(String article) throws SQLException {
        return query("SELECT total FROM stock WHERE article = ?", article);
    }

    /** Adds one with a plain read, which loses an update if the transaction's snapshot is stale. */
    public int addOne(String article) throws SQLException {
        int total = readTotal(article) + 1;
        setTotal(article, total);
        return total;
    }

    public int addOneForUpdate(String article) throws SQLException {
        int total = query("SELECT total FROM stock WHERE article = ? FOR UPDATE", article) + 1;
        setTotal(article, total);
        return total;
    }

    private int query(String sql, String article) throws SQLException {
        try (Connection connection = source.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, article);
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                return row.getInt(1);
            }
        }
    }

    private void execute(String sql, int total, String article) throws SQLException {
        try (Connection connection = source.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setInt(1, total);
            statement.setString(2, article);
            statement.executeUpdate();
        }
    }
}
