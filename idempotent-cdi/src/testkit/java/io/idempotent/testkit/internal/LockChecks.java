// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit.internal;

import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.internal.store.sql.Dialect;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;

import static io.idempotent.testkit.internal.Calls.DONE;
import static io.idempotent.testkit.internal.Calls.call;
import static io.idempotent.testkit.internal.Calls.expect;
import static io.idempotent.testkit.internal.Calls.expectApplied;
import static io.idempotent.testkit.internal.Calls.newKey;
import static io.idempotent.testkit.internal.Report.require;

/** Checks of what a call sees while another transaction holds its key. */
final class LockChecks {
    /** Longer than two of the lock timeouts that a database has by default, if it has one. */
    private static final Duration PATIENCE = Duration.ofSeconds(150);

    private static final String OUT_OF_BAND = "Oracle's driver ends a wait for a lock with out-of-band data, which some"
            + " firewalls and proxies drop. Try the connection property oracle.net.disableOob=true.";

    private final Calls calls;
    private final Report report;
    private final boolean isOracle;

    LockChecks(Calls calls, Dialect dialect, Report report) {
        this.isOracle = dialect.name().equals("oracle");
        this.report = report;
        this.calls = calls;
    }

    /** Checks a claim of a locked key. On Oracle, a failure also names its most likely remedy. */
    String claim() throws Exception {
        try {
            return claimLockedKey();
        } catch (Exception failure) {
            throw isOracle
                    ? new Report.Failure(Report.describe(failure).replaceFirst("\\.?$", ". ") + OUT_OF_BAND)
                    : failure;
        }
    }

    /** "In progress" lets the caller commit, so it is only right if the caller's earlier work is still there. */
    private String claimLockedKey() throws Exception {
        Digest key = newKey();
        int earlier = calls.newEffect();
        AtomicBoolean isLost = new AtomicBoolean();
        Duration waited = whileHeld(
                () -> calls.claim(call(key)),
                () -> calls.inTransaction(() -> {
                    calls.write(earlier);
                    Acquisition reply = calls.node().claim(call(key), DONE);
                    isLost.set(reply.isUnavailable());
                    return isLost.get()
                            ? reply
                            : expect(Acquisition.InProgress.class, reply, "A claim of a locked key");
                }));
        boolean isIntact = calls.timesWritten(earlier) == 1;
        require(
                isIntact || isLost.get(),
                "A lock timeout rolled the caller's transaction back, but was reported as in progress");
        if (isIntact && isLost.get()) {
            report.warn(
                    "claim-wait",
                    "The library rolls the caller's transaction back, although the database would let it go on");
        }
        calls.inTransaction(() -> calls.claim(call(key)));
        return "a claim waits " + seconds(waited)
                + (isLost.get()
                        ? ", and the caller gets TransactionLostException"
                        : ", and the caller's transaction goes on");
    }

    String reservation() throws Exception {
        Digest key = newKey();
        Duration waited = whileHeld(
                () -> calls.claim(call(key)),
                () -> expect(
                        Acquisition.InProgress.class,
                        calls.node().acquire(call(key), KeyHint.NEW),
                        "A reservation of a locked key"));
        calls.reserve(call(key));
        return "a reservation waits " + seconds(waited) + ", and is rejected as in progress";
    }

    String uncommittedResult() throws Exception {
        Hold hold = calls.reserve(call(newKey()));
        Duration waited = whileHeld(
                () -> {
                    expectApplied(calls.node().complete(hold, DONE), "Completing a call");
                    return hold;
                },
                () -> {
                    Acquisition reply = calls.node().acquire(call(hold.digest()), KeyHint.REPEATED);
                    require(
                            !(reply instanceof Acquisition.Succeeded),
                            "A result was replayed before its commit. Use the isolation level READ COMMITTED.");
                    return expect(Acquisition.InProgress.class, reply, "A duplicate of a call that is about to commit");
                });
        expectApplied(calls.node().release(hold), "Releasing a key after a rollback");
        return "an uncommitted result is not replayed; reading it takes " + seconds(waited);
    }

    /** Runs a step on another thread while a transaction holds what it has written, rolls that back, and returns how long the step took. */
    private Duration whileHeld(Callable<?> holder, Callable<?> step) throws Exception {
        FutureTask<Duration> other = new FutureTask<>(() -> {
            long start = System.nanoTime();
            step.call();
            return Duration.ofNanos(System.nanoTime() - start);
        });
        Thread thread = new Thread(other, "check-database-duplicate");
        thread.setDaemon(true);
        try {
            return calls.inTransaction(() -> {
                holder.call();
                thread.start();
                other.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
                throw new CancellationException("The holder rolls back");
            });
        } catch (CancellationException rolledBack) {
            return other.get();
        } catch (TimeoutException unbounded) {
            thread.join(PATIENCE.toMillis());
            throw new Report.Failure("A call still waited for a lock after " + seconds(PATIENCE)
                    + (isOracle ? "." : ". Give the database a lock timeout."));
        }
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
    }
}
