// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.enterprise.context.RequestScoped;

import io.idempotent.IdempotencyException;
import io.idempotent.KeyType;
import io.idempotent.Refusal;
import io.idempotent.internal.attempt.Attempt;
import io.idempotent.internal.attempt.JoinedCalls;
import io.idempotent.internal.call.CallDriver.Caller;
import io.idempotent.internal.call.RequestAttempt;
import io.idempotent.internal.deployment.BeanMethod;
import io.idempotent.internal.operation.Operation;
import io.idempotent.spi.ServedRequest;
import org.jspecify.annotations.Nullable;

/** Where the attempt of a request waits for the interceptor of the method that serves it. */
@RequestScoped
public class RequestState {
    /** The method that serves the request. */
    private @Nullable Method serving;

    /** Empty if the request needs no attempt. */
    private Optional<RequestAttempt> waiting = Optional.empty();

    /** Present if the key is in the method's arguments. */
    private volatile Optional<Offer> offer = Optional.empty();

    /** Present if the method is transactional, and the HTTP module checks its response. */
    private volatile Optional<JoinedCalls> joinedCalls = Optional.empty();

    /**
     * A request whose attempt the interceptor begins.
     *
     * @param caller what the filter knew of the method's transaction
     * @param isOpen whether no call has taken it; a request has one response, and so one attempt
     */
    record Offer(ServedRequest request, Caller caller, boolean isOpen) {}

    /**
     * Takes the request that a method serves; empty if Java code calls it.
     *
     * @param state a client proxy, which may have no request behind it
     */
    static Optional<Offer> offered(RequestState state, Method called) {
        try {
            return state.take(called);
        } catch (ContextNotActiveException noRequest) {
            return Optional.empty();
        }
    }

    synchronized Optional<Offer> take(Method called) {
        Optional<Offer> found = offer.filter(any -> isServedBy(called));
        found.ifPresent(taken -> offer = Optional.of(new Offer(taken.request(), taken.caller(), false)));
        return found;
    }

    synchronized void offer(Method method, ServedRequest request, Caller caller) {
        offer = Optional.of(new Offer(request, caller, true));
        serving = method;
    }

    /** The interceptor has begun the attempt of the offered request. */
    synchronized void begun(RequestAttempt attempt) {
        waiting = Optional.of(attempt);
    }

    /**
     * The attempt that a method which serves a request takes over; empty if it needs none: a request that only reads
     * needs none, nor does a method that is annotated by its class alone and serves no other requests.
     *
     * @param state a client proxy, which may have no request behind it
     */
    static Optional<RequestAttempt> joined(RequestState state, Operation operation, Method called) {
        try {
            return state.join(operation, called);
        } catch (ContextNotActiveException noRequest) {
            return withoutRequest(operation, called);
        }
    }

    synchronized Optional<RequestAttempt> join(Operation operation, Method called) {
        return isServedBy(called) && (waiting.isEmpty() || waiting.get().join())
                ? waiting
                : withoutRequest(operation, called);
    }

    /**
     * Whether Java code calls a method whose header is optional. Such a call has no key, even if its request has one.
     *
     * @param state a client proxy, which may have no request behind it
     * @param running the innermost attempt of the calling thread
     */
    static boolean isKeylessJavaCall(
            RequestState state, Operation operation, Method called, Optional<Attempt> running) {
        if (operation.definition().type() != KeyType.OPTIONAL_HEADER) {
            return false;
        }
        try {
            return !state.awaits(called, running) && takesKey(operation, called);
        } catch (ContextNotActiveException noRequest) {
            return takesKey(operation, called);
        }
    }

    /** A method that calls itself is a Java caller. A retry by an outer interceptor is not, and must keep the key. */
    synchronized boolean awaits(Method called, Optional<Attempt> running) {
        return isServedBy(called)
                && (waiting.isEmpty() || running.filter(waiting.get()::is).isEmpty());
    }

    /** Returns whether a method takes a header key, and may run without one. */
    static boolean isKeyOptional(Operation operation, Method called) {
        return operation.definition().type() == KeyType.OPTIONAL_HEADER && takesKey(operation, called);
    }

    private static boolean takesKey(Operation operation, Method called) {
        return operation.definition().isOnMethod() || new BeanMethod(called, called.getDeclaringClass()).needsKey();
    }

    private static Optional<RequestAttempt> withoutRequest(Operation operation, Method called) {
        if (takesKey(operation, called)) {
            throw IdempotencyException.of(
                    Refusal.INVALID_OPERATION,
                    operation.name(),
                    "it was not called by the request that its key comes with; call a method of another bean that takes"
                            + " its key from arguments.",
                    null);
        }
        return Optional.empty();
    }

    /** On some runtimes the method is known as its interface declares it. */
    private boolean isServedBy(Method called) {
        Method method = serving;
        return method != null
                && called.getName().equals(method.getName())
                && Arrays.equals(called.getParameterTypes(), method.getParameterTypes())
                && (method.getDeclaringClass().isAssignableFrom(called.getDeclaringClass())
                        || called.getDeclaringClass().isAssignableFrom(method.getDeclaringClass()));
    }

    private synchronized Optional<RequestAttempt> attempt() {
        return waiting;
    }

    synchronized void serve(Method method, Optional<RequestAttempt> attempt) {
        waiting = attempt;
        serving = method;
    }

    /** Begins to collect the calls that join a transaction of this request. */
    JoinedCalls collectJoinedCalls(boolean rejectsUndoneSuccess) {
        JoinedCalls calls = new JoinedCalls(rejectsUndoneSuccess);
        joinedCalls = Optional.of(calls);
        return calls;
    }

    Optional<JoinedCalls> joinedCalls() {
        return joinedCalls;
    }

    /** The last moment: some runtimes show the response to a failed request to no filter. */
    @PreDestroy
    void end() {
        attempt().ifPresent(RequestAttempt::endedWithoutResponse);
    }
}
