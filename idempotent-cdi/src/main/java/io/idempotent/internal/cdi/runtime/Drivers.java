// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.idempotent.internal.feature.async.AsyncDriver;
import io.idempotent.internal.feature.async.StageGuard;
import io.idempotent.internal.feature.batch.BatchDriver;
import io.idempotent.internal.feature.batch.BatchServices;
import io.idempotent.internal.feature.batch.JointClaims;
import io.idempotent.internal.feature.childkey.ChildKeys;
import io.idempotent.internal.feature.childkey.RepeatedRuns;
import io.idempotent.internal.feature.datasource.SecondDatasource;
import io.idempotent.internal.feature.http.EarlierRecords;
import io.idempotent.internal.feature.http.EnclosedCalls;
import io.idempotent.internal.feature.http.EnclosedKeyTexts;
import io.idempotent.internal.feature.http.HttpDriver;
import io.idempotent.internal.feature.http.KeyUseCheck;
import io.idempotent.internal.feature.http.OverdueResponses;
import io.idempotent.internal.feature.job.Jobs;
import io.idempotent.internal.feature.jpa.FreshEntities;
import io.idempotent.internal.feature.jpa.JpaResults;
import io.idempotent.internal.feature.lock.ApplicationPools;
import io.idempotent.internal.feature.lock.IsolationRule;
import io.idempotent.internal.feature.lock.LockClaims;
import io.idempotent.internal.feature.lock.LockEnd;
import io.idempotent.internal.feature.nesting.UndoneInnerCalls;
import io.idempotent.internal.feature.reconcile.JoinedReconciliation;
import io.idempotent.internal.feature.waiting.DuplicateWait;
import io.idempotent.internal.feature.waiting.DuplicateWaits;
import io.idempotent.internal.feature.waiting.FreeKeys;
import io.idempotent.internal.feature.waiting.RecordReads;
import io.idempotent.internal.feature.waiting.SkipCheck;
import io.idempotent.internal.feature.waiting.Waiters;
import io.idempotent.internal.feature.waiting.WaitingLines;
import io.idempotent.internal.protocol.Admission;
import io.idempotent.internal.protocol.Attempt;
import io.idempotent.internal.protocol.AttemptListener;
import io.idempotent.internal.protocol.AttemptStack;
import io.idempotent.internal.protocol.AttemptStarter;
import io.idempotent.internal.protocol.CallDriver;
import io.idempotent.internal.protocol.CallListener;
import io.idempotent.internal.protocol.CommitPoint;
import io.idempotent.internal.protocol.Conclusion;
import io.idempotent.internal.protocol.DriverContext;
import io.idempotent.internal.protocol.EventPublisher;
import io.idempotent.internal.protocol.Gate;
import io.idempotent.internal.protocol.HeldKeys;
import io.idempotent.internal.protocol.JoinedCalls;
import io.idempotent.internal.protocol.KeySource;
import io.idempotent.internal.protocol.OutcomeRecorder;
import io.idempotent.internal.protocol.Renewals;
import io.idempotent.internal.protocol.Reporting;
import io.idempotent.internal.protocol.ResultWriter;
import io.idempotent.internal.protocol.RunningCalls;
import io.idempotent.internal.protocol.StoreClient;
import io.idempotent.internal.protocol.SyncDriver;
import io.idempotent.internal.protocol.Transaction;
import io.idempotent.internal.protocol.UnreleasedKeys;
import io.idempotent.internal.protocol.operation.Operation;

/**
 * Creates and holds the objects that run one application's idempotent calls: one driver each for synchronous,
 * asynchronous and HTTP calls, and a new one for each batch. They all share one {@link Gate} and one
 * {@link OutcomeRecorder}. Thread-safe.
 */
public final class Drivers {
    private final AttemptStack stack = new AttemptStack();
    private final RepeatedRuns repeatedRuns = new RepeatedRuns();
    private final RunningCalls running;
    private final Jobs jobs;
    private final SyncDriver sync;
    private final AsyncDriver async;
    private final HttpDriver http;
    private final BatchServices batches;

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
     * @param pools knows the isolation level of the application's datasources
     * @param seesEclipseLink whether the application has EclipseLink
     * @param evictJpaCaches evicts the shared caches of the application's persistence units
     */
    public Drivers(
            Supplier<Optional<Transaction>> transactions,
            Renewals renewals,
            Waiters waiting,
            Executor background,
            LongSupplier ticker,
            EventPublisher events,
            Supplier<Optional<JoinedCalls>> joinedCalls,
            ApplicationPools pools,
            boolean seesEclipseLink,
            Runnable evictJpaCaches) {
        UnreleasedKeys unreleased = new UnreleasedKeys(background, ticker);
        renewals.afterEachRound(unreleased::retry);
        WaitingLines lines = new WaitingLines(ticker);
        this.running = new RunningCalls(lines::ended);
        this.jobs = new Jobs(ticker);
        OutcomeRecorder recorder = new OutcomeRecorder(renewals, background, events, unreleased, running);
        renewals.afterEachRound(running::dropAbandoned);
        RecordReads reads = new RecordReads(background, waiting.pause(), ticker);
        IsolationRule isolation = new IsolationRule(pools);
        SkipCheck skips = new SkipCheck(unreleased, reads, recorder);
        StageGuard stages = new StageGuard(background);
        AtomicReference<CallListener> listener = new AtomicReference<>(CallListener.NONE);
        Reporting reporting = new Reporting(running, events, () -> Objects.requireNonNull(listener.get()));

        // Each chain is built from the store outwards, so a call passes its lines from the last to the first.
        KeySource store = new StoreClient(ticker);
        store = Jobs.recurring(store);
        store = new EarlierRecords(store);
        store = new OverdueResponses(store, recorder::awaitsResponse, ticker);

        KeySource firstTry = skips.verified(store);
        firstTry = jobs.pastOldRuns(firstTry);
        firstTry = new LockClaims(isolation, reads).around(new FreeKeys(store), firstTry);
        firstTry = skips.pastSnapshot(firstTry);
        firstTry = afterPendingEnd(recorder, firstTry);

        Conclusion conclusion =
                new AttemptStarter(renewals, recorder, ticker, stack, events, attempt -> follow(attempt, stages));
        conclusion = new FreshEntities(evictJpaCaches, conclusion);
        conclusion = ChildKeys.unlessReused(recorder, conclusion);
        conclusion = isolation.afterReservation(recorder, conclusion);
        conclusion = jobs.pastOldRuns(store, conclusion);

        DuplicateWait.Services services = new DuplicateWait.Services(firstTry, store, waiting, stack, running);
        Admission admission = new DuplicateWaits(services, lines, reads).before(conclusion);
        admission = new JoinedReconciliation(admission);
        admission = isolation.before(admission);
        admission = new HeldKeys(stack, admission);
        admission = jobs.oncePerTick(admission);
        admission = new KeyUseCheck(admission);
        admission = new EnclosedKeyTexts(stack, admission);
        admission = new EnclosedCalls(stack, admission);
        admission = reporting.around(admission);
        admission = jobs.planned(admission);
        admission = SkipCheck.skipping(admission);

        Gate gate = new Gate(transactions, ticker, admission);
        DriverContext context = new DriverContext(transactions, gate, stack, recorder, events, listener);
        JointClaims claims = new JointClaims(gate, reporting, conclusion, isolation::allowsJointClaim);
        ResultWriter results = new JpaResults(seesEclipseLink, CommitPoint::writeResultNow);
        results = new UndoneInnerCalls(results);
        this.sync = new SyncDriver(context, joinedCalls, results);
        this.async = new AsyncDriver(context, joinedCalls, background, stages);
        this.http = new HttpDriver(context, sync, async);
        this.batches =
                new BatchServices(() -> new BatchDriver(context, sync, claims), sync::isInTransaction, waiting.pause());
    }

    /** Keeps an immediate retry from being rejected, while a background thread records the end of its last attempt. */
    private static KeySource afterPendingEnd(OutcomeRecorder recorder, KeySource next) {
        return request -> {
            if (!request.claims()) {
                recorder.awaitEnd(request.call());
            }
            return next.ask(request);
        };
    }

    private List<AttemptListener> follow(Attempt attempt, StageGuard stages) {
        List<AttemptListener> listeners = new ArrayList<>();
        listeners.add(new ChildKeys(attempt.call(), attempt.hold(), repeatedRuns));
        listeners.add(new SecondDatasource(attempt));
        listeners.add(stages.follow(attempt));
        LockEnd.follow(attempt).ifPresent(listeners::add);
        jobs.follow(attempt).ifPresent(listeners::add);
        return listeners;
    }

    Jobs jobs() {
        return jobs;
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

    public BatchServices batches() {
        return batches;
    }

    /** Returns the driver for an operation, depending on whether its method is asynchronous. */
    public CallDriver of(Operation operation) {
        return operation.isAsync() ? async : sync;
    }

    /** Returns the innermost attempt that runs on the calling thread. */
    public Optional<Attempt> innermost() {
        return stack.innermost();
    }
}
