// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.locks;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;

import io.idempotent.AfterCommitTasks;
import io.idempotent.IdempotencyContext;
import io.idempotent.Idempotent;
import io.idempotent.Recovery;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;

/** Has a lock of each kind, and counters to change under them. A call runs its work only if it gets the key. */
@ApplicationScoped
public class Stock {
    static final String TABLE = "CREATE TABLE stock (article VARCHAR(100) NOT NULL PRIMARY KEY, total INTEGER)";

    @Inject
    DataSource source;

    @Inject
    IdempotencyContext context;

    @Inject
    TransactionSynchronizationRegistry registry;

    @Inject
    AfterCommitTasks afterCommit;

    private volatile boolean locksReads;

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
    @Idempotent(name = "reject", key = "#{article}", whenSucceeded = WhenSucceeded.RUN_AGAIN, recovery = Recovery.RETRY)
    public int reject(String article, Callable<Integer> work) throws Exception {
        return work.call();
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

    public IdempotencyContext captureContext() {
        return context.capture();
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

    /** From now on, {@link #addOne} reads with {@code FOR UPDATE}. */
    void lockReads() {
        locksReads = true;
    }

    /** Adds one. With a plain read, that loses an update if the transaction's snapshot is stale. */
    public int addOne(String article) throws SQLException {
        int total = (locksReads ? readTotalForUpdate(article) : readTotal(article)) + 1;
        setTotal(article, total);
        return total;
    }

    public int readTotalForUpdate(String article) throws SQLException {
        return query("SELECT total FROM stock WHERE article = ? FOR UPDATE", article);
    }

    public int addOneForUpdate(String article) throws SQLException {
        int total = readTotalForUpdate(article) + 1;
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
