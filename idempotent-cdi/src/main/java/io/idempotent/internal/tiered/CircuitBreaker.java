// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tiered;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.idempotent.internal.background.DaemonThreads;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.Problem;
import io.idempotent.internal.settings.Warnings;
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
 * A store that can be down, and that keeps no call waiting then. The first step without a reply makes a thread of the
 * library's own probe the store. If the probe fails the breaker opens: new calls learn at once that the store is
 * unavailable, until a later probe succeeds. No call is ever used as a probe. The log says once that the store does not
 * reply, and once that it replies again. Thread-safe.
 */
public final class CircuitBreaker implements IdempotencyStore, AutoCloseable {
    private static final System.Logger LOG = System.getLogger("io.idempotent");

    private final IdempotencyStore store;
    private final String server;
    private final Duration interval;
    private final Runnable probe;
    private final AtomicReference<State> state;
    private final List<Runnable> whenClosed;
    private final ScheduledThreadPoolExecutor prober;

    /** Only the first breaker has it: the calls of the others continue without the store. */
    private final Optional<MissedReplies> missedReplies;

    private enum State {
        CLOSED,
        /** A step got no reply, and the probe is under way. */
        PROBING,
        OPEN
    }

    /**
     * A breaker that is closed.
     *
     * @param store the store
     * @param server its server's name and address, as a sentence about it begins
     * @param interval how long the server is left alone between two probes that fail
     * @param probe asks it for anything, and returns when it has replied; what it throws gets into the log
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
     * The same breaker around another store on the same server.
     *
     * @param other the store
     * @return what opens and closes together with this one, and is closed with it
     */
    public CircuitBreaker around(IdempotencyStore other) {
        return new CircuitBreaker(other, this);
    }

    /**
     * Whether the store is healthy, for callers that can continue without it.
     *
     * @return false from the first step without a reply until a probe succeeds
     */
    public boolean isClosed() {
        return state.get() == State.CLOSED;
    }

    /**
     * Adds a listener that runs whenever the breaker closes: once before callers use the store again, which then find it in
     * order, and once after, for what came up meanwhile.
     *
     * @param task may use the store, and does not throw
     */
    public void whenClosed(Runnable task) {
        whenClosed.add(task);
    }

    /** Undoes {@link #whenClosed}. */
    void removeListener(Runnable task) {
        whenClosed.remove(task);
    }

    /** Asks the server now, and again after a while if it does not reply. */
    public void probe() {
        try {
            probe.run();
        } catch (Throwable failure) {
            if (!prober.isShutdown() && state.getAndSet(State.OPEN) != State.OPEN) {
                Warnings.log(new Problem(
                        Message.REDIS_DOWN,
                        "idempotent.redis",
                        server + " does not respond: " + failure.getMessage()
                                + ". Operations that need it are rejected until it does; durable ones continue without"
                                + " it."));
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

    @SuppressWarnings("FutureReturnValueIgnored") // a probe survives every failure
    private void probeAfter(Duration delay) {
        prober.schedule(this::probe, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    private <A> A recorded(A reply, boolean isUnavailable) {
        if (isUnavailable && state.compareAndSet(State.CLOSED, State.PROBING)) {
            probeAfter(Duration.ZERO);
        }
        return reply;
    }

    /** The product and its address, without credentials. */
    public String server() {
        return server;
    }

    @Override
    public Acquisition acquire(Reservation reservation) {
        return unlessOpen(() -> store.acquire(reservation));
    }

    @Override
    public Acquisition inspect(Digest digest, Predicate<Fingerprint> matches) {
        return unlessOpen(() -> store.inspect(digest, matches));
    }

    private Acquisition unlessOpen(Supplier<Acquisition> step) {
        if (state.get() == State.OPEN) {
            return Acquisition.unavailable(new IllegalStateException(server + " does not respond"));
        }
        Acquisition reply = step.get();
        return recorded(reply, reply.isUnavailable());
    }

    @Override
    public List<Renewal.Answer> renew(List<Renewal> renewals) {
        if (state.get() == State.OPEN) {
            return Collections.nCopies(renewals.size(), Renewal.Answer.UNKNOWN);
        }
        List<Renewal.Answer> replies = store.renew(renewals);
        return recorded(replies, replies.contains(Renewal.Answer.UNKNOWN));
    }

    /** Also while the breaker is open: the call is done, and the store may just be back. */
    @Override
    public Transition complete(Hold hold, Completion completion) {
        return recorded(store.complete(hold, completion));
    }

    /**
     * Only while the breaker is closed: the call has waited for its completion already, and without its response the record is as safe,
     * since duplicates learn that the result is gone.
     */
    @Override
    public Transition amendApart(Hold hold, Bytes outcome) {
        return ifClosed(() -> store.amendApart(hold, outcome));
    }

    /** Takes a step on the store's server, unless that may be down. */
    Transition ifClosed(Supplier<Transition> step) {
        return isClosed()
                ? recorded(step.get())
                : Transition.unavailable(new IllegalStateException(server + " does not respond"));
    }

    @Override
    public Transition release(Hold hold) {
        return recorded(store.release(hold));
    }

    private Transition recorded(Transition reply) {
        return recorded(reply, reply.isUnavailable());
    }

    @Override
    public boolean completesInTransaction() {
        return store.completesInTransaction();
    }

    /** Stops probing. */
    @Override
    public void close() {
        prober.shutdownNow();
    }
}
