// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.spi.Digest;

/**
 * Tracks this node's attempts whose end is not recorded yet, and the HTTP requests around them, so that a shutdown can
 * wait for them. Thread-safe.
 */
public final class RunningCalls {
    /** The thread on which each attempt began. */
    private final Map<Attempt, Thread> threads = new ConcurrentHashMap<>();

    private final Set<Attempt> attempts = threads.keySet();
    private final OpenRequests requests = new OpenRequests();
    private final Consumer<Attempt> onEnd;

    /** Creates an instance that passes each attempt to {@code onEnd} when it no longer holds its key. */
    public RunningCalls(Consumer<Attempt> onEnd) {
        this.onEnd = onEnd;
    }

    void add(Attempt attempt) {
        threads.put(attempt, Thread.currentThread());
    }

    void remove(Attempt attempt) {
        attempts.remove(attempt);
        onEnd.accept(attempt);
    }

    /** Lets the next caller ask for the key of an attempt that has released its lock, but has not ended yet. */
    void passKeyOn(Attempt attempt) {
        onEnd.accept(attempt);
    }

    /** Returns whether the attempt has begun on the calling thread, and has not ended. */
    boolean isOfThisThread(Attempt attempt) {
        return Thread.currentThread().equals(threads.get(attempt));
    }

    /** Removes the attempts that have lost their key or exceeded {@code maximumHold}, since they may never end. */
    public void dropAbandoned() {
        List<Attempt> abandoned = attempts.stream().filter(Attempt::isAbandoned).toList();
        abandoned.forEach(attempts::remove);
        abandoned.forEach(onEnd);
    }

    /**
     * Returns whether a synchronous call of the calling thread holds the key until a transaction ends. That transaction
     * may be suspended.
     */
    public boolean isInTransactionOfThisThread(Digest digest) {
        return attempts.stream()
                .anyMatch(attempt -> attempt.call().digest().equals(digest) && runsInTransactionOfThisThread(attempt));
    }

    private boolean runsInTransactionOfThisThread(Attempt attempt) {
        return isOfThisThread(attempt)
                && !attempt.call().operation().isAsync()
                && attempt.state().transaction() instanceof TransactionState.Active;
    }

    public boolean isEmpty() {
        return attempts.isEmpty();
    }

    public OpenRequests requests() {
        return requests;
    }

    /** Returns the operation name of each running call. */
    public List<String> operations() {
        return attempts.stream().map(Attempt::operationName).toList();
    }

    /**
     * Returns a supplier of the operation names of the calls that are running now. A call drops out when it ends, and
     * later calls are not added, so a shutdown can wait until the list is empty.
     */
    public Supplier<List<String>> begunSoFar() {
        return view(List.copyOf(attempts));
    }

    /** Works like {@link #begunSoFar()}, but leaves out the calls that the test accepts. */
    public Supplier<List<String>> begunSoFarExcept(Predicate<Call> isLeftOut) {
        return view(attempts.stream()
                .filter(attempt -> !isLeftOut.test(attempt.call()))
                .toList());
    }

    private Supplier<List<String>> view(List<Attempt> begun) {
        return () -> begun.stream()
                .filter(attempts::contains)
                .map(Attempt::operationName)
                .toList();
    }
}
