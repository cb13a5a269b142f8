// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.model;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.RollbackException;
import jakarta.transaction.UserTransaction;

import io.idempotent.Durability;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyException;
import io.idempotent.IdempotentOperation;
import io.idempotent.InDoubtException;
import io.idempotent.KeyedCall.Action;
import io.idempotent.OperationBuilder;
import io.idempotent.OperationInProgressException;
import io.idempotent.Reconciles;
import io.idempotent.Recovery;
import io.idempotent.TransactionBoundary;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;
import io.idempotent.calls.Ledger;
import io.idempotent.model.BrokenRulesTest.Incident;
import io.idempotent.spi.DoubtfulAttempt;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.Verdict;
import io.idempotent.testing.Application;
import io.idempotent.testing.CommitCuts;
import io.idempotent.testing.CuttingDriver;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.OtherThread;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.TestDatabase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The incidents of {@link BrokenRulesTest} that consist of whole calls. Each method returns whether harm was done. */
final class CallIncidents {
    private static final TestDatabase DATABASE = TestDatabase.POSTGRESQL;
    private static final String ORDER = "order";
    private static final Action NOTHING = () -> {};
    private static final Action FAILURE = () -> {
        throw new IllegalStateException("The method fails");
    };

    private final boolean isBroken;
    private final Application application;
    private final RedisProcess redis;
    private final AtomicInteger runs = new AtomicInteger();

    /** Never finds out whether a charge took effect. */
    @ApplicationScoped
    @Reconciles("charge")
    public static class Undecided implements Reconciler {
        @Override
        public Verdict reconcile(DoubtfulAttempt attempt) {
            return Verdict.unknown("The provider does not reply");
        }
    }

    private CallIncidents(boolean isBroken, Application application, RedisProcess redis) {
        this.isBroken = isBroken;
        this.application = application;
        this.redis = redis;
    }

    static boolean stage(boolean isBroken, Incident<CallIncidents> incident) throws Exception {
        try (RedisProcess redis = RedisProcess.started();
                Application application = Application.start(
                        DATABASE,
                        JtaServer.cuttingPool(DATABASE.newUrl(), 10),
                        Map.of("idempotent.datasource", "default", "idempotent.redis.address", redis.address()),
                        Ledger.class,
                        Undecided.class)) {
            application.execute(Ledger.table(DATABASE));
            return incident.doesHarm(new CallIncidents(isBroken, application, redis));
        } finally {
            CuttingDriver.reword(UnaryOperator.identity());
            CuttingDriver.cutNothing();
        }
    }

    boolean retryAfterASuccess() throws Exception {
        breakSql(
                sql -> sql.replace("r.state, r.owner", "'R' AS state, r.owner").replace("state IN ('R', 'C')", "TRUE"));
        IdempotentOperation<Void> operation = define().build();

        book(operation, NOTHING);
        book(operation, NOTHING);

        return isBookedTwice();
    }

    boolean resumeAfterATakeover() throws Exception {
        breakSql(sql -> sql.contains("SET state = ?, result = ?") ? dropConditions(sql) : sql);
        IdempotentOperation<Void> operation = define().build();

        ignoreFailure(() -> book(
                operation,
                () -> elsewhere(() -> {
                    application.execute("UPDATE idempotency_reservation SET lease_until = 0");
                    redis.command("FLUSHALL");
                    book(operation, NOTHING);
                })));
        assertThat(runs).hasValue(2);

        return isBookedTwice();
    }

    /** The row vanishes, so the outcome cannot be stored. Without the rule, the booking has committed by then. */
    boolean failToStoreTheOutcome() throws Exception {
        IdempotentOperation<Void> operation = define().transaction(
                        isBroken ? TransactionBoundary.NOT_SUPPORTED : TransactionBoundary.REQUIRED)
                .recovery(Recovery.RETRY)
                .build();

        ignoreFailure(() ->
                book(operation, () -> elsewhere(() -> application.execute("DELETE FROM idempotency_reservation"))));
        redis.command("FLUSHALL");
        book(operation, NOTHING);

        return isBookedTwice();
    }

    boolean loseTheReplyToACommit() throws Exception {
        breakSql(sql -> sql.contains("SET state = 'R'") ? dropConditions(sql) : sql);
        IdempotentOperation<Void> operation = define().build();

        ignoreFailure(() -> book(operation, () -> CuttingDriver.cutNextCommit(CommitCuts.Cut.APPLIED)));
        assertThat(countBookings()).isOne();
        book(operation, NOTHING);

        return isBookedTwice();
    }

    boolean retryAfterAFailover() throws Exception {
        IdempotentOperation<Void> operation = defineTrustingRedisIfBroken();

        book(operation, NOTHING);
        application.execute("TRUNCATE ledger, idempotency_reservation, idempotency_lease");
        book(operation, NOTHING);

        return countBookings() == 0;
    }

    boolean flushRedisDuringACall() throws Exception {
        IdempotentOperation<Void> operation = defineTrustingRedisIfBroken();

        book(operation, () -> {
            redis.command("FLUSHALL");
            elsewhere(() -> isServed(operation));
        });

        return runs.get() > 1;
    }

    boolean claimTwiceAtOnce() throws Exception {
        if (isBroken) {
            application.execute("ALTER TABLE idempotency_reservation DROP CONSTRAINT uk_idem");
        }
        breakSql(sql -> sql.replace("ON CONFLICT (digest) DO NOTHING", "")
                .replace("pg_try_advisory_xact_lock(", "pg_try_advisory_xact_lock_shared("));
        IdempotentOperation<Void> operation = define().build();

        inTransaction(() -> book(operation, () -> {
            redis.command("FLUSHALL");
            elsewhere(() -> inTransaction(() -> isServed(operation)));
        }));

        return isBookedTwice();
    }

    /** Each run of the method stands for a charge, which no rollback undoes. */
    boolean failAfterARemoteCharge() throws Exception {
        IdempotentOperation<Void> operation = application
                .bean(Idempotency.class)
                .operation("charge")
                .recovery(isBroken ? Recovery.RETRY : Recovery.RECONCILE)
                .build();

        assertThatThrownBy(() -> book(operation, FAILURE)).isInstanceOf(IllegalStateException.class);
        isServed(operation);

        return runs.get() > 1;
    }

    boolean takeALockTwice() throws Exception {
        IdempotentOperation<Void> operation = define().whenSucceeded(
                        isBroken ? WhenSucceeded.REPLAY : WhenSucceeded.RUN_AGAIN)
                .build();

        book(operation, NOTHING);
        book(operation, NOTHING);

        return runs.get() < 2;
    }

    boolean retryAfterARollback() throws Exception {
        breakSql(sql -> sql.replace("SET state = 'R'", "SET state = state"));
        IdempotentOperation<Void> operation = define().build();

        assertThatThrownBy(() -> book(operation, FAILURE)).isInstanceOf(IllegalStateException.class);

        return !isServed(operation);
    }

    /**
     * The lock of a failed call reappears in Redis, as after a late script. Without the rule, it outlasts the test. With
     * it, Redis alone removes the lock.
     */
    boolean lockRedisLate() throws Exception {
        IdempotentOperation<Void> operation = define().lease(isBroken ? Duration.ofHours(1) : Duration.ofSeconds(10))
                .build();
        String[] lock = new String[1];

        assertThatThrownBy(() -> book(operation, () -> {
                    lock[0] = redis.keys("*").get(0);
                    redis.command("COPY", lock[0], "late");
                    FAILURE.run();
                }))
                .isInstanceOf(IllegalStateException.class);
        redis.command("RENAME", "late", lock[0]);
        Eventually.becomesTrue(Duration.ofSeconds(15), () -> redis.keys("*").isEmpty());

        return !isServed(operation);
    }

    /** The lease is so long that no renewal interferes. */
    private OperationBuilder<Void> define() {
        return application
                .bean(Idempotency.class)
                .operation("book")
                .lease(Duration.ofMinutes(5))
                .whenInProgress(WhenInProgress.REJECT);
    }

    private IdempotentOperation<Void> defineTrustingRedisIfBroken() {
        return define().durability(isBroken ? Durability.VOLATILE : Durability.DURABLE)
                .transaction(TransactionBoundary.REQUIRED)
                .build();
    }

    private void breakSql(UnaryOperator<String> rewording) {
        if (isBroken) {
            CuttingDriver.reword(rewording);
        }
    }

    /** Lets a statement change a row of any owner, in any state. */
    private static String dropConditions(String sql) {
        return sql.replace("AND owner = ?", "AND (owner = ? OR TRUE)")
                .replace("AND state NOT IN ('S', 'C', 'R', 'D')", "");
    }

    private void book(IdempotentOperation<Void> operation, Action afterTheBooking) throws Exception {
        operation.key(ORDER).run(() -> {
            runs.incrementAndGet();
            application.bean(Ledger.class).add(ORDER);
            afterTheBooking.run();
        });
    }

    /** Returns whether a call runs or is replayed. */
    private boolean isServed(IdempotentOperation<Void> operation) throws Exception {
        try {
            book(operation, NOTHING);
            return true;
        } catch (OperationInProgressException | InDoubtException rejected) {
            return false;
        }
    }

    /** Fails if nothing is booked, because the incident has then not happened as it was meant to. */
    private boolean isBookedTwice() throws Exception {
        assertThat(countBookings()).isPositive();
        return countBookings() > 1;
    }

    private long countBookings() throws Exception {
        return application.bean(Ledger.class).rows(ORDER);
    }

    private static void ignoreFailure(Action call) throws Exception {
        try {
            call.run();
        } catch (IdempotencyException | RollbackException failed) {
            // Whether the first call fails depends on the rule. Only the bookings count.
        }
    }

    /** Runs a step outside the calling thread's transaction. */
    private static void elsewhere(Action step) throws Exception {
        try (OtherThread other = new OtherThread()) {
            other.runs(step::run);
        }
    }

    private static void inTransaction(Action step) throws Exception {
        UserTransaction transaction = com.arjuna.ats.jta.UserTransaction.userTransaction();
        transaction.begin();
        try {
            step.run();
        } catch (Exception failure) {
            transaction.rollback();
            throw failure;
        }
        transaction.commit();
    }
}
