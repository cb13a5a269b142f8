// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

import jakarta.transaction.Synchronization;

import io.idempotent.internal.cdi.runtime.Drivers;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.spi.Digest;
import org.jspecify.annotations.Nullable;

/**
 * Tells the idempotent calls of a delivery from those of jobs, workers and other clients. Its owner guards it by a lock.
 *
 * <p>A Java call runs on the test's thread. A request runs on an unknown thread, so it is taken to be the first call
 * that arrives during the first delivery, and is then recognized by its key. If that was another client's call, its
 * retry never comes, and the assertion fails.
 */
final class OwnCalls {
    private final Drivers drivers;
    private final Thread test = Thread.currentThread();
    private final Set<Digest> keys = new HashSet<>();

    /** The threads that serve the running delivery. The set is empty between deliveries. */
    private final Set<Thread> threads = new HashSet<>();

    private final Set<String> backgroundOperations = new TreeSet<>();

    /** The key that has been taken for that of the test's request, until a later delivery confirms that. */
    private @Nullable Digest presumedKey;

    private int deliveries;
    private boolean hasSeenOtherCalls;

    OwnCalls(Drivers drivers) {
        this.drivers = drivers;
    }

    void beginDelivery() {
        deliveries++;
        threads.add(test);
    }

    void endDelivery() {
        threads.clear();
    }

    /** Returns whether the calling thread's call belongs to the running delivery, and remembers it if so. */
    boolean adopt(Call call) {
        if (threads.isEmpty()) {
            backgroundOperations.add(call.operation().name());
            return false;
        }
        boolean isOwn =
                threads.contains(Thread.currentThread()) || keys.contains(call.digest()) || isFirstRequest(call);
        if (!isOwn) {
            hasSeenOtherCalls = true;
            return false;
        }
        if (!call.hasKey() || isAfterCommit()) {
            return false;
        }
        if (keys.isEmpty() && Thread.currentThread() != test) {
            presumedKey = call.digest();
        } else if (deliveries > 1 && call.digest().equals(presumedKey)) {
            presumedKey = null;
        }
        keys.add(call.digest());
        threads.add(Thread.currentThread());
        return true;
    }

    /** A job, the callee of another thread's call, and an operation that runs all the time are not the request. */
    private boolean isFirstRequest(Call call) {
        return keys.isEmpty()
                && drivers.innermost().isEmpty()
                && !call.definition().hasPeriod()
                && !backgroundOperations.contains(call.operation().name());
    }

    /** No retry repeats a task or an observer that runs after the commit, so failing its call would only lose it. */
    private static boolean isAfterCommit() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.anyMatch(OwnCalls::isCompletionCallback));
    }

    private static boolean isCompletionCallback(StackWalker.StackFrame frame) {
        return frame.getMethodName().equals("afterCompletion")
                && Synchronization.class.isAssignableFrom(frame.getDeclaringClass());
    }

    void requireOwnRequest() {
        if (presumedKey != null && hasSeenOtherCalls) {
            throw new UntestableCallError(
                    "no retry had the key of the call that was failed, so that may have been another"
                            + " thread's. Send the same key each time, and stop other clients during the test.");
        }
    }

    String explainNoFailure() {
        if (!keys.isEmpty()) {
            return "no idempotent method reached its commit. Use a new key, and an input with which the call succeeds.";
        }
        String reason = "it made no idempotent call with a key in this process. Call an injected bean and not 'this',"
                + " send the key and the credentials with a request, and wait for the response.";
        if (!backgroundOperations.isEmpty()) {
            reason +=
                    " Requests for " + backgroundOperations + " were left alone, because other threads call them, too.";
        }
        return reason;
    }
}
