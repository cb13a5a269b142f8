// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.tiered;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.idempotent.internal.protocol.store.JobStore;
import io.idempotent.internal.support.background.DaemonThreads;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;

/**
 * Wraps a store so that calls fail fast while its server is down. The first command that gets no reply triggers a probe
 * on a background thread. If the probe fails, the breaker opens: new calls are told at once that the store is
 * unavailable, until a later probe succeeds. An application's call is never used as a probe. The breaker logs one
 * message when an outage begins, and one when it ends. Thread-safe.
 */
public final class CircuitBreaker implements IdempotencyStore, JobStore, AutoCloseable {
    private static final System.Logger LOG = System.getLogger("io.idempotent");

    /** How long {@link #responds} waits. That is enough for a client to give up on a refused connection. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final IdempotencyStore store;
    private final String server;
    private final Duration interval;
    private final Runnable probe;
    private final AtomicReference<State> state;
    private final List<Runnable> whenClosed;
    private final ScheduledThreadPoolExecutor prober;

    /**
     * Logs a warning if calls fail although the server passes its health probe. This field is empty in breakers that
     * {@link #around} creates, because their callers can continue without the store.
     */
    private final Optional<MissedReplies> missedReplies;

    /** The latest probe that {@link #responds} has started. Guarded by this breaker's lock. */
    private Future<?> requestedProbe = CompletableFuture.completedFuture(true);

    private enum State {
        CLOSED,
        /** A command got no reply, and a probe is checking whether the server is down. */
        PROBING,
        OPEN
    }

    /**
     * Creates a breaker in the closed state, in which calls reach the store.
     *
     * @param store the store to wrap
     * @param server the server's name and address, which log messages begin with
     * @param interval the delay between a failed probe and the next one
     * @param probe sends any request to the server, and returns when the server has replied; the message of its
     *     exception is logged
     */
    public CircuitBreaker(IdempotencyStore store, String server, Duration interval, Runnable probe) {
        this.store = store;
        this.server = server;
        this.interval = interval;
        this.probe = probe;
        this.missedReplies = Optional.of(new MissedReplies(server));
        this.state = new AtomicReference<>(State.CLOSED);
        this.whenClosed = new CopyOnWriteArrayList<>();
        this.prober =
                new ScheduledThreadPoolExecutor(1, new DaemonThreads("probe"), new ThreadPoolExecutor.DiscardPolicy());
    }

    private CircuitBreaker(IdempotencyStore store, CircuitBreaker other) {
        this.store = store;
        this.server = other.server;
        this.interval = other.interval;
        this.probe = other.probe;
        this.missedReplies = Optional.empty();
        this.state = other.state;
        this.whenClosed = other.whenClosed;
        this.prober = other.prober;
    }

    /**
     * Wraps another store that uses the same server.
     *
     * @param other the store to wrap
     * @return a breaker that shares this breaker's state and probe thread, so that both open, close and shut down
     *     together
     */
    public CircuitBreaker around(IdempotencyStore other) {
        return new CircuitBreaker(other, this);
    }

    /**
     * Returns whether the store is healthy. Callers that can continue without the store use this to skip it.
     *
     * @return false from the first command without a reply until a probe succeeds
     */
    public boolean isClosed() {
        return state.get() == State.CLOSED;
    }

    /**
     * Probes the server, and returns whether it is healthy. {@link #isClosed} cannot tell that on a node without calls. If
     * the probe is slow, this method returns the state from before it, and a later invocation has its result.
     */
    public boolean responds() {
        if (isClosed() && !prober.isShutdown()) {
            try {
                requestProbe().get(PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            } catch (ExecutionException | TimeoutException undecided) {
                LOG.log(System.Logger.Level.DEBUG, () -> "The probe of " + server + " has no result yet.");
            }
        }
        return isClosed();
    }

    /** Lets concurrent readers share one probe. */
    private synchronized Future<?> requestProbe() {
        if (requestedProbe.isDone()) {
            requestedProbe = prober.submit(this::probeIfClosed);
        }
        return requestedProbe;
    }

    /** Probes the server regularly, for readers of {@link #isClosed} that cannot wait for a probe. */
    public void probeEvery(Duration period) {
        var _ = prober.scheduleWithFixedDelay(
                this::probeIfClosed, period.toNanos(), period.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** In any other state, a probe is already scheduled. */
    private void probeIfClosed() {
        if (isClosed()) {
            probe();
        }
    }

    /**
     * Adds a listener that is called when the server passes a health probe, for example after an outage. The listener
     * runs twice. It first runs before calls reach the store again, so that it can remove records that the outage has
     * left behind. It runs again after calls have been let through, to handle cleanup work that was queued between the
     * two runs.
     *
     * @param task the listener; it may use the store, and must not throw
     */
    void whenClosed(Runnable task) {
        whenClosed.add(task);
    }

    /** Removes a listener that was added with {@link #whenClosed}. */
    void removeListener(Runnable task) {
        whenClosed.remove(task);
    }

    /**
     * Probes the server now. If it replies, the breaker closes. Otherwise the breaker opens, and another probe is
     * scheduled.
     */
    public void probe() {
        try {
            probe.run();
        } catch (Throwable failure) {
            if (!prober.isShutdown() && state.getAndSet(State.OPEN) != State.OPEN) {
                Warnings.log(new Problem(
                        Message.REDIS_DOWN,
                        "idempotent.redis",
                        server + " does not respond: " + failure.getMessage()
                                + ". Operations with a database continue without it. Those that store their records"
                                + " only in Redis are rejected until it is back. If you replace it with an empty one,"
                                + " their retries run again."));
            }
            probeAfter(interval);
            return;
        }
        whenClosed.forEach(Runnable::run);
        State before = state.getAndSet(State.CLOSED);
        if (before == State.OPEN) {
            LOG.log(System.Logger.Level.INFO, server + " responds again.");
        } else if (before == State.PROBING) {
            missedReplies.ifPresent(MissedReplies::report);
        }
        whenClosed.forEach(Runnable::run);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // probe() catches a server failure, so the future is unneeded.
    private void probeAfter(Duration delay) {
        prober.schedule(this::probe, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    private <A> A recordReply(A reply, boolean isUnavailable) {
        if (isUnavailable && state.compareAndSet(State.CLOSED, State.PROBING)) {
            probeAfter(Duration.ZERO);
        }
        return reply;
    }

    /** Returns the server's name and address for messages, without credentials. */
    public String server() {
        return server;
    }

    @Override
    public Acquisition acquire(Reservation reservation) {
        return acquireUnlessOpen(() -> store.acquire(reservation));
    }

    @Override
    public Acquisition inspect(Digest digest, Predicate<Fingerprint> matches) {
        return acquireUnlessOpen(() -> store.inspect(digest, matches));
    }

    private Acquisition acquireUnlessOpen(Supplier<Acquisition> step) {
        if (state.get() == State.OPEN) {
            return Acquisition.unavailable(new IllegalStateException(server + " does not respond"));
        }
        Acquisition reply = step.get();
        return recordReply(reply, reply.isUnavailable());
    }

    @Override
    public List<Renewal.Answer> renew(List<Renewal> renewals) {
        if (state.get() == State.OPEN) {
            return Collections.nCopies(renewals.size(), Renewal.Answer.UNKNOWN);
        }
        List<Renewal.Answer> replies = store.renew(renewals);
        return recordReply(replies, replies.contains(Renewal.Answer.UNKNOWN));
    }

    /**
     * Sends the call's outcome to the store even while the breaker is open and rejects new calls. The method has
     * already run, and the store may have just recovered.
     */
    @Override
    public Transition complete(Hold hold, Completion completion) {
        return recordReply(store.complete(hold, completion));
    }

    /**
     * Replaces a completed call's stored outcome, for example to add the HTTP response that was sent. This is skipped
     * while the store may be down. The call has already waited for the store when it completed, and should not wait for
     * another timeout. Skipping the update is safe: the record then lacks the HTTP response, and duplicates are told
     * that the result is no longer available.
     */
    @Override
    public Transition amendApart(Hold hold, Bytes outcome) {
        return ifClosed(() -> store.amendApart(hold, outcome));
    }

    /**
     * Runs a command on the store's server if the breaker is closed. Otherwise reports the store as unavailable without
     * running the command.
     */
    Transition ifClosed(Supplier<Transition> step) {
        return isClosed()
                ? recordReply(step.get())
                : Transition.unavailable(new IllegalStateException(server + " does not respond"));
    }

    @Override
    public Transition release(Hold hold) {
        return recordReply(store.release(hold));
    }

    @Override
    public Optional<LastRun> lastRun(Digest digest) {
        return store instanceof JobStore jobs && isClosed() ? jobs.lastRun(digest) : Optional.empty();
    }

    @Override
    public boolean expire(Hold hold) {
        return store instanceof JobStore jobs && isClosed() && jobs.expire(hold);
    }

    /** Sends the command whatever the breaker's state, because the store has just replied to the same call. */
    @Override
    public Transition expireIf(Digest digest, Predicate<LastRun> isOver, boolean inCallersTransaction) {
        return store instanceof JobStore jobs
                ? recordReply(jobs.expireIf(digest, isOver, inCallersTransaction))
                : Transition.NOT_OWNER;
    }

    private Transition recordReply(Transition reply) {
        return recordReply(reply, reply.isUnavailable());
    }

    @Override
    public boolean completesInTransaction() {
        return store.completesInTransaction();
    }

    /** Stops the thread that probes the server. */
    @Override
    public void close() {
        prober.shutdownNow();
    }
}
