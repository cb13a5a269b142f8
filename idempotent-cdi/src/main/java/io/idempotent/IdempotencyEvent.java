// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.time.Duration;
import java.util.Optional;

/**
 * Reports the outcome of one idempotent call, for metrics and logs. The library fires this CDI event, without
 * qualifiers, once for every call. Receive it with {@code @Observes IdempotencyEvent}. The event contains no key,
 * argument or result.
 *
 * <p>A call that finds an earlier attempt with an expired lease fires two events: {@link Outcome#TAKEN_OVER} or
 * {@link Outcome#IN_DOUBT} for the earlier attempt, and then the call's own event. The background job fires an event
 * for each attempt that it marks as in doubt, and for each verdict of a reconciler.
 *
 * <p>The event is fired synchronously, on the thread that learns the outcome. That can be a background thread of the
 * library, or a thread of the transaction manager while a transaction ends. So an observer must be quick, must not use
 * transactions or a database, and cannot rely on a request context. An exception from an observer is logged, and does
 * not reach the caller. No event is fired for a call with an unusable key, or if the application has no observer.
 *
 * @param outcome what happened to the call
 * @param refusal why the call was rejected; empty if it was not
 * @param operation the operation's name
 * @param tenant the tenant, if there are tenants
 * @param duration the time from reserving the key to the end of the attempt; for a call that did not run, the time
 *     until its replay or rejection
 * @param firstTrace the ids of the trace and the span in which the first call ran, as 32 and 16 hexadecimal digits;
 *     present only for {@link Outcome#REPLAYED}, and only if OpenTelemetry traces calls
 * @param errorType the class name of the exception, if the call failed with one or was rejected
 */
public record IdempotencyEvent(
        Outcome outcome,
        Optional<Refusal> refusal,
        String operation,
        Optional<String> tenant,
        Duration duration,
        Optional<String> firstTrace,
        Optional<String> errorType) {

    /**
     * Creates an event without an exception.
     *
     * @param outcome what happened to the call
     * @param refusal why the call was rejected; empty if it was not
     * @param operation the operation's name
     * @param tenant the tenant, if there are tenants
     * @param duration how long the call took
     * @param firstTrace the ids of the trace and span of the first call
     */
    public IdempotencyEvent(
            Outcome outcome,
            Optional<Refusal> refusal,
            String operation,
            Optional<String> tenant,
            Duration duration,
            Optional<String> firstTrace) {
        this(outcome, refusal, operation, tenant, duration, firstTrace, Optional.empty());
    }

    /**
     * Creates an event for a call that was not rejected.
     *
     * @param outcome what happened to the call
     * @param operation the operation's name
     * @param tenant the tenant, if there are tenants
     * @param duration how long the call took
     */
    public IdempotencyEvent(Outcome outcome, String operation, Optional<String> tenant, Duration duration) {
        this(outcome, Optional.empty(), operation, tenant, duration, Optional.empty());
    }

    /** The outcomes of an idempotent call. */
    public enum Outcome {
        /** The method ran and succeeded. */
        EXECUTED,
        /**
         * The method ran and threw an exception that {@link Idempotent#replayOn()} lists. The exception is stored as
         * the result.
         */
        REJECTED,
        /** The method failed, but its transaction committed. A retry does not run the method again. */
        FAILED_BUT_COMMITTED,
        /** The method failed and left no effect. The key is released, so a retry runs the method again. */
        FREED,
        /** The method ran, but the call had lost its key when the method ended. */
        LEASE_LOST,
        /** The method ran, and its outcome is unknown or could not be recorded, for example after a cancellation. */
        UNKNOWN,
        /**
         * The method started, and it is unknown whether it took effect. The call is in doubt until a reconciler
         * decides.
         */
        IN_DOUBT,
        /** The reconciler found that an attempt in doubt took effect, so the call counts as done. */
        FOUND_DONE,
        /** The reconciler found that an attempt in doubt had no effect, so its key is released. */
        FOUND_NOT_DONE,
        /**
         * The reconciler returned <em>unknown</em> or threw an exception. The library calls the reconciler again later.
         */
        STILL_IN_DOUBT,
        /** A duplicate got the first call's stored result or exception. */
        REPLAYED,
        /** A duplicate was rejected because the first call ended as {@link #FAILED_BUT_COMMITTED}. */
        FAILURE_KEPT,
        /**
         * A duplicate was rejected because the first call's result cannot be replayed.
         *
         * <p>The event's {@link IdempotencyEvent#refusal()} is {@link Refusal#ANSWER_GONE}.
         */
        RESULT_GONE,
        /** A duplicate was rejected because it is unknown whether the first call took effect. */
        DOUBT_KEPT,
        /** A duplicate was rejected because the first call is still running. */
        IN_PROGRESS,
        /**
         * A duplicate was rejected under {@link WhenSucceeded#REJECT}.
         *
         * <p>The event's {@link IdempotencyEvent#refusal()} is {@link Refusal#ALREADY_DONE}.
         */
        ALREADY_SUCCEEDED,
        /** The call was rejected because its key was already used with another payload. */
        KEY_REUSED,
        /** The call was rejected because its one-time token had expired by the database's clock. */
        KEY_EXPIRED,
        /** The call was rejected because the store was unavailable. */
        UNAVAILABLE,
        /** The call was rejected for another reason; see {@link IdempotencyEvent#refusal()}. */
        REFUSED,
        /** The call had no key, which its operation allows, and ran without deduplication. */
        UNGUARDED,
        /**
         * The previous attempt's lease expired, for example after a crash, and this call runs in its place. The event
         * is fired before the method runs. It is not fired for a record that is only in Redis, because such a record
         * disappears when its lease expires.
         */
        TAKEN_OVER
    }
}
