// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

import io.idempotent.IdempotencyEvent;
import io.idempotent.Recovery;
import io.idempotent.TransactionBoundary;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.bridge.Beginning;
import io.idempotent.internal.call.NoStock;
import io.idempotent.internal.cdi.runtime.Drivers;
import io.idempotent.internal.feature.http.RequestAttempt;
import io.idempotent.internal.feature.waiting.Waiters;
import io.idempotent.internal.protocol.operation.AsyncCommit;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.protocol.operation.TransactionRules;
import io.idempotent.internal.value.outcome.OutcomeFormat;
import io.idempotent.internal.value.result.CheckedResults;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Reservation;
import io.idempotent.testing.OtherThread;

/** Runs the real protocol with a clock, a store, transactions and background tasks that the test controls. */
public final class StagedApplication {
    public static final Duration LEASE = Duration.ofSeconds(30);
    public static final Duration MAXIMUM_HOLD = Duration.ofMinutes(10);
    public static final int MAX_RESULT = 100;
    public static final int MAX_WAITING = 20;

    public final ManualTicker ticker = new ManualTicker();
    public final StagedTransactions transactions = new StagedTransactions();
    public final StagedStore store;
    public final List<IdempotencyEvent> events = new CopyOnWriteArrayList<>();
    public final Renewals renewals = new Renewals(ticker, Runnable::run);
    public final Queue<Runnable> background = new ArrayDeque<>();
    public Executor backgroundExecutor = background::add;
    public Optional<JoinedCalls> joinedCalls = Optional.empty();
    public TransactionRules rules = TestOperations.DEFAULT_RULES;
    public AsyncCommit asyncCommit = new AsyncCommit(false);
    /** Stands for each pause of a waiting call. A test replaces this action to let something happen meanwhile. */
    public Consumer<Duration> pausing = ticker::advance;

    public final Drivers drivers = new Drivers(
            transactions,
            renewals,
            new Waiters(MAX_WAITING, length -> pausing.accept(length), ticker),
            task -> backgroundExecutor.execute(task),
            ticker,
            new EventPublisher(Optional.of(events::add), ticker),
            () -> joinedCalls,
            new StagedPools(),
            /* seesEclipseLink= */ true,
            /* evictJpaCaches= */ () -> {});

    public StagedApplication() {
        this.store = new StagedStore(ticker, transactions);
    }

    /** Uses the given store, which may break the store contract on purpose. */
    public StagedApplication(Function<StagedTransactions, StagedStore> stores) {
        this.store = stores.apply(transactions);
    }

    private StagedApplication(BiFunction<ManualTicker, StagedTransactions, StagedStore> stores) {
        this.store = stores.apply(ticker, transactions);
    }

    /** Creates an application whose store is a {@link StagedDatabase}. */
    public static StagedApplication onDatabase() {
        return new StagedApplication(StagedDatabase::new);
    }

    /** Creates an application whose store claims keys, and can end the record of a job early. */
    public static StagedApplication withJobRecords() {
        return new StagedApplication(StagedJobStore::new);
    }

    /** Returns the attempt whose method runs on the calling thread. */
    public Attempt attempt() {
        return innermost().orElseThrow();
    }

    public Optional<Attempt> innermost() {
        return drivers.innermost();
    }

    /** Commits a method's own transaction. A test replaces this action to simulate a faulty commit. */
    public Consumer<StagedTransaction> committing = StagedTransaction::commit;

    private final Map<String, Object> members = new HashMap<>(
            Map.of("lease", LEASE.toString(), "maximumHold", MAXIMUM_HOLD.toString(), "retention", "P7D"));

    public StagedApplication whenSucceeded(WhenSucceeded what) {
        members.put("whenSucceeded", what);
        return this;
    }

    /** Sets an attribute of {@code @Idempotent} for the calls that are created from now on. */
    public StagedApplication declaring(String attribute, Object value) {
        members.put(attribute, value);
        return this;
    }

    public StagedApplication reconciling() {
        members.put("recovery", Recovery.RECONCILE);
        members.put("acknowledgeInDoubt", 202);
        return this;
    }

    public StagedApplication waiting(Duration limit) {
        members.put("whenInProgress", WhenInProgress.WAIT);
        members.put("waitLimit", limit.toString());
        return this;
    }

    Operation operation() {
        OutcomeFormat outcomes = CheckedResults.format(
                "pay", new TextCodec(), String.class, MAX_RESULT, List.of(NoStock.class, Declined.class));
        return TestOperations.of("pay", store, outcomes, TransactionBoundary.CALLERS, members);
    }

    public Call call(int key) {
        return call(key, Fingerprint.NONE);
    }

    public Call call(int key, Fingerprint fingerprint) {
        byte[] digest = new byte[Digest.LENGTH];
        digest[0] = (byte) key;
        digest[1] = (byte) (key >> 8);
        Call call = new Call(
                operation(),
                new Digest(Bytes.of(digest)),
                fingerprint,
                new Reservation.Origin(Optional.empty(), "pay", "" + key));
        return copy(call, TransactionBoundary.CALLERS, false, asyncCommit, rules);
    }

    public static Fingerprint otherFingerprint() {
        byte[] content = new byte[Fingerprint.LENGTH];
        content[0] = 1;
        return new Fingerprint(Bytes.of(content));
    }

    /** Calls a method that has no transaction of its own, and joins the caller's if there is one. */
    public Object plain(Call call, Callable<?> business) throws Exception {
        return outside(call, attempt -> inside(attempt, business));
    }

    /** Calls a method in a new transaction, which ends by the rules of {@code @Transactional}. */
    public Object transactional(Call call, Callable<?> business) throws Exception {
        return outside(
                with(call, TransactionBoundary.REQUIRES_NEW),
                attempt -> inOwnTransaction(() -> inside(attempt, business)));
    }

    public static Call with(Call call, TransactionBoundary transaction) {
        return copy(
                call,
                transaction,
                false,
                call.operation().asyncCommit(),
                call.operation().rules());
    }

    public static Call async(Call call) {
        Operation operation = call.operation();
        return copy(call, operation.transaction(), true, operation.asyncCommit(), operation.rules());
    }

    private static Call copy(
            Call call,
            TransactionBoundary transaction,
            boolean isAsync,
            AsyncCommit asyncCommit,
            TransactionRules rules) {
        Operation operation = call.operation();
        Call copy = new Call(
                new Operation(
                        operation.definition(),
                        operation.store(),
                        operation.outcomes(),
                        operation.cipher(),
                        transaction,
                        isAsync,
                        asyncCommit,
                        rules,
                        operation.warnings()),
                call.digest(),
                call.fingerprint(),
                call.origin());
        return new Call(copy.operation(), copy.key(), call.payload(), call.timing(), call.source());
    }

    /** Makes a call that fails between the outer and the inner interceptor, before the method is reached. */
    Object before(Call call, Exception failure) throws Exception {
        return outside(call, attempt -> {
            throw failure;
        });
    }

    /** Makes a call as an independent caller. On the same thread, a nested call would join the running one. */
    public Object onOtherThread(Callable<?> call) throws Exception {
        try (OtherThread other = new OtherThread()) {
            return other.does(call::call);
        } catch (java.util.concurrent.ExecutionException failed) {
            if (failed.getCause() instanceof Exception own) {
                throw own;
            }
            throw failed;
        }
    }

    /** Begins an attempt as the request filter does, for a resource method that is intercepted. */
    public RequestAttempt begun(Call call) {
        return begun(call, RequestMode.JOINED);
    }

    /** Begins an attempt as the request filter does. */
    public RequestAttempt begun(Call call, RequestMode mode) {
        Beginning beginning = drivers.http().begin(call, mode);
        return (RequestAttempt) beginning.pending().orElseThrow();
    }

    /** Runs the resource method within the request's attempt, and begins no transaction. */
    public Object joined(RequestAttempt exchange, Callable<?> business) throws Exception {
        return join(exchange, attempt -> inside(attempt, business));
    }

    /** Runs the method of a request in a transaction of its own. */
    public Object joinedTransactional(RequestAttempt exchange, Callable<?> business) throws Exception {
        return join(exchange, attempt -> inOwnTransaction(() -> inside(attempt, business)));
    }

    /** Starts the asynchronous method of a request. */
    public Object joinedAsync(RequestAttempt exchange, Callable<CompletionStage<?>> business) throws Exception {
        return join(exchange, attempt -> beginning(attempt, business));
    }

    private Object join(RequestAttempt exchange, CallDriver.Invocation invocation) throws Exception {
        if (!exchange.join()) {
            throw new IllegalStateException("Joined before");
        }
        return drivers.http().run(exchange, invocation);
    }

    /** Calls a method that returns a {@code CompletionStage}. */
    public CompletionStage<?> async(Call call, Callable<CompletionStage<?>> business) throws Exception {
        return (CompletionStage<?>) outside(async(call), attempt -> beginning(attempt, business));
    }

    /** Makes an asynchronous call in which {@code between} acts as another interceptor, and need not run the method. */
    public CompletionStage<?> stagedBehind(Call call, CallDriver.Invocation between) throws Exception {
        return (CompletionStage<?>) outside(async(call), between);
    }

    /** Starts an asynchronous method within its attempt, if it has one. */
    public CompletionStage<?> beginning(Optional<Attempt> attempt, Callable<CompletionStage<?>> business)
            throws Exception {
        return attempt.isPresent()
                ? (CompletionStage<?>) drivers.async().atMethod(attempt.get(), business)
                : business.call();
    }

    /**
     * Simulates a retry between the outer and the inner interceptor: after a failure, the method runs again in the same
     * attempt, but without its transaction.
     */
    public Object transactionalThenPlain(Call call, Callable<?> business) throws Exception {
        return outside(call, attempt -> {
            try {
                return inOwnTransaction(() -> inside(attempt, business));
            } catch (Exception repeated) {
                return inside(attempt, business);
            }
        });
    }

    private Object outside(Call call, CallDriver.Invocation invocation) throws Exception {
        return drivers.of(call.operation()).call(call, CallDriver.Caller.UNKNOWN, invocation);
    }

    private Object inside(Optional<Attempt> attempt, Callable<?> business) throws Exception {
        return attempt.isPresent() ? drivers.sync().inside(attempt.get(), business) : business.call();
    }

    /** Commits after a result or a checked exception, unless the transaction is marked for rollback. */
    public Object inOwnTransaction(Callable<?> business) throws Exception {
        StagedTransaction outer = transactions.staged();
        StagedTransaction own = transactions.begin();
        try {
            Object result = business.call();
            end(own);
            return result;
        } catch (RuntimeException | Error failure) {
            if (!own.hasEnded()) {
                own.rollback();
            }
            throw failure;
        } catch (Exception failure) {
            end(own);
            throw failure;
        } finally {
            transactions.leave();
            if (outer != null) {
                transactions.enter(outer);
            }
        }
    }

    private void end(StagedTransaction own) {
        if (own.isRollbackOnly()) {
            own.rollback();
        } else if (!own.hasEnded()) {
            committing.accept(own);
        }
    }

    /** Runs the queued background tasks on the calling thread. */
    public void runBackground() {
        for (Runnable next = background.poll(); next != null; next = background.poll()) {
            next.run();
        }
    }

    /** Advances the clock until every running attempt is due for renewal, and returns how many leases are renewed. */
    public int renewable() {
        int before = store.renewals.size();
        ticker.advance(LEASE.dividedBy(3));
        renewals.renewWhatIsDue();
        return store.renewals.stream().skip(before).mapToInt(List::size).sum();
    }
}
