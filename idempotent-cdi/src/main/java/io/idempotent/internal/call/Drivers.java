// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.call;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.idempotent.internal.attempt.Attempt;
import io.idempotent.internal.attempt.EventPublisher;
import io.idempotent.internal.attempt.JoinedCalls;
import io.idempotent.internal.attempt.OutcomeRecorder;
import io.idempotent.internal.attempt.Renewals;
import io.idempotent.internal.attempt.RunningCalls;
import io.idempotent.internal.attempt.UnreleasedKeys;
import io.idempotent.internal.job.Ticks;
import io.idempotent.internal.operation.Operation;
import io.idempotent.internal.state.Transaction;

/**
 * Creates and holds the objects that run one application's idempotent calls: one driver each for synchronous,
 * asynchronous and HTTP calls, and a new one for each batch. They all share one {@link Gate} and one
 * {@link OutcomeRecorder}. Thread-safe.
 */
public final class Drivers {
    private final Gate gate;
    private final RunningCalls running;
    private final Ticks ticks;
    private final SyncDriver sync;
    private final AsyncDriver async;
    private final HttpDriver http;
    private final Supplier<BatchDriver> batches;

    /** Creates the drivers for an application that serves no HTTP requests. */
    public Drivers(
            Supplier<Optional<Transaction>> transactions,
            Renewals renewals,
            Waiters waiting,
            Executor background,
            LongSupplier ticker,
            EventPublisher events) {
        this(transactions, renewals, waiting, background, ticker, events, Optional::empty);
    }

    /**
     * Creates the drivers.
     *
     * @param transactions returns the transaction of the calling thread, if there is one
     * @param renewals renews the leases of running attempts
     * @param waiting lets duplicates wait for the first call
     * @param background runs the work that cannot be done while a transaction ends
     * @param ticker the clock that measures leases
     * @param events publishes the outcome of each call
     * @param joinedCalls returns the calls of the transactional resource method that the calling thread serves, if any
     */
    public Drivers(
            Supplier<Optional<Transaction>> transactions,
            Renewals renewals,
            Waiters waiting,
            Executor background,
            LongSupplier ticker,
            EventPublisher events,
            Supplier<Optional<JoinedCalls>> joinedCalls) {
        UnreleasedKeys unreleased = new UnreleasedKeys(background, ticker);
        renewals.afterEachRound(unreleased::retry);
        OutcomeRecorder recorder = new OutcomeRecorder(renewals, background, events, unreleased);
        this.running = recorder.running();
        this.ticks = recorder.ticks();
        renewals.afterEachRound(running::dropAbandoned);
        this.gate = new Gate(transactions, renewals, waiting, new RecordReads(background), ticker, events, recorder);
        this.sync = new SyncDriver(transactions, gate, recorder, events, joinedCalls);
        this.async = new AsyncDriver(transactions, gate, recorder, events, joinedCalls, background);
        this.http = new HttpDriver(transactions, gate, recorder, events, sync, async);
        this.batches = () -> new BatchDriver(transactions, gate, recorder, events, sync);
    }

    public Ticks ticks() {
        return ticks;
    }

    public RunningCalls running() {
        return running;
    }

    public SyncDriver sync() {
        return sync;
    }

    public AsyncDriver async() {
        return async;
    }

    public HttpDriver http() {
        return http;
    }

    /** Creates a {@link BatchDriver}. Each batch needs a new instance. */
    public BatchDriver newBatch() {
        return batches.get();
    }

    /** Returns the driver for an operation, depending on whether its method is asynchronous. */
    public CallDriver of(Operation operation) {
        return operation.isAsync() ? async : sync;
    }

    /** Returns the innermost attempt that runs on the calling thread. */
    public Optional<Attempt> innermost() {
        return gate.innermost();
    }
}
