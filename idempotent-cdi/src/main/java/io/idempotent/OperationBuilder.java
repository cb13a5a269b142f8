// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Builds an operation of {@link Idempotency}. Each method sets the attribute of {@link Idempotent} with the same name,
 * and returns a new builder. The defaults are those of the annotation. Immutable.
 *
 * @param <T> the type of the result
 */
public final class OperationBuilder<T> {
    private final Map<String, Object> members;
    private final Optional<TransactionBoundary> boundary;
    private final BiFunction<Map<String, Object>, Optional<TransactionBoundary>, IdempotentOperation<T>> operations;

    /**
     * <b>Not for applications.</b> Get a builder from {@link Idempotency}.
     *
     * @param name the operation's name
     * @param operations validates and creates the operation from the attributes of {@link Idempotent} by name, and the
     *     transaction
     */
    public OperationBuilder(
            String name,
            BiFunction<Map<String, Object>, Optional<TransactionBoundary>, IdempotentOperation<T>> operations) {
        this(Map.of("name", name), Optional.empty(), operations);
    }

    private OperationBuilder(
            Map<String, Object> members,
            Optional<TransactionBoundary> boundary,
            BiFunction<Map<String, Object>, Optional<TransactionBoundary>, IdempotentOperation<T>> operations) {
        this.members = members;
        this.boundary = boundary;
        this.operations = operations;
    }

    private OperationBuilder<T> with(String member, Object value) {
        Map<String, Object> more = new HashMap<>(members);
        more.put(member, value);
        return new OperationBuilder<>(more, boundary, operations);
    }

    /**
     * What a duplicate gets while the first call runs.
     *
     * @param whenInProgress {@link WhenInProgress#REJECT} by default
     * @return a builder with this option
     */
    public OperationBuilder<T> whenInProgress(WhenInProgress whenInProgress) {
        return with("whenInProgress", whenInProgress);
    }

    /**
     * How long a duplicate waits under {@link WhenInProgress#WAIT}.
     *
     * @param waitLimit positive, at most the lease
     * @return a builder with this option
     */
    public OperationBuilder<T> waitLimit(Duration waitLimit) {
        return with("waitLimit", waitLimit.toString());
    }

    /**
     * How long a rejected caller should wait before it retries.
     *
     * @param retryAfter at least one second
     * @return a builder with this option
     */
    public OperationBuilder<T> retryAfter(Duration retryAfter) {
        return with("retryAfter", retryAfter.toString());
    }

    /**
     * What a duplicate gets after the first call succeeded.
     *
     * @param whenSucceeded {@link WhenSucceeded#REPLAY} by default
     * @return a builder with this option
     */
    public OperationBuilder<T> whenSucceeded(WhenSucceeded whenSucceeded) {
        return with("whenSucceeded", whenSucceeded);
    }

    /**
     * Exceptions that are stored and replayed like results; see {@link Idempotent#replayOn()}.
     *
     * @param rejection an exception type
     * @return a builder with this option
     */
    public OperationBuilder<T> replayOn(Class<? extends Exception> rejection) {
        return adding("replayOn", rejection);
    }

    /**
     * An exception that rolls the transaction back, also if that is the caller's, as in {@code @Transactional}. Call
     * it once for each type. With {@code idempotent.defaults=1.1}, only a caller's transaction needs it.
     *
     * @param failure an exception type, with its subclasses
     * @return a builder with this option
     */
    public OperationBuilder<T> rollbackOn(Class<? extends Throwable> failure) {
        return adding("rollbackOn", failure);
    }

    /**
     * An exception that lets the transaction commit, as in {@code @Transactional}. The call is then recorded as
     * failed, and a retry does not run. It takes precedence over {@link #rollbackOn}. Call it once for each type.
     *
     * @param failure an exception type, with its subclasses
     * @return a builder with this option
     */
    public OperationBuilder<T> dontRollbackOn(Class<? extends Throwable> failure) {
        return adding("dontRollbackOn", failure);
    }

    private OperationBuilder<T> adding(String member, Class<?> type) {
        Class<?>[] known = (Class<?>[]) members.getOrDefault(member, new Class<?>[0]);
        Class<?>[] more = Arrays.copyOf(known, known.length + 1);
        more[known.length] = type;
        return with(member, more);
    }

    /**
     * Where the record of the call is stored.
     *
     * @param durability {@link Durability#AUTO} by default
     * @return a builder with this option
     */
    public OperationBuilder<T> durability(Durability durability) {
        return with("durability", durability);
    }

    /**
     * What happens to an attempt whose outcome is unknown.
     *
     * @param recovery must be set for a durable operation under {@link TransactionBoundary#CALLERS} and
     *     {@link TransactionBoundary#NOT_SUPPORTED}
     * @return a builder with this option
     */
    public OperationBuilder<T> recovery(Recovery recovery) {
        return with("recovery", recovery);
    }

    /**
     * The HTTP status that a duplicate gets while its first call is in doubt; see
     * {@link Idempotent#acknowledgeInDoubt()}.
     *
     * @param status from 200 to 299
     * @return a builder with this option
     */
    public OperationBuilder<T> acknowledgeInDoubt(int status) {
        return with("acknowledgeInDoubt", status);
    }

    /**
     * The names of the child keys that operators see beside each record; see {@link Idempotent#childKeys()}.
     *
     * @param names what the business logic passes to {@link IdempotencyContext#childKey(String)}
     * @return a builder with this option
     */
    public OperationBuilder<T> childKeys(String... names) {
        return with("childKeys", names.clone());
    }

    /**
     * Scopes keys to the caller; see {@link Idempotent#includePrincipal()}.
     *
     * @return a builder with this option
     */
    public OperationBuilder<T> includePrincipal() {
        return with("includePrincipal", true);
    }

    /**
     * Runs a call without deduplication if its key is missing; see {@link KeyType#OPTIONAL_PARAM}.
     *
     * @return a builder with this option
     */
    public OperationBuilder<T> optionalKey() {
        return with("type", KeyType.OPTIONAL_PARAM);
    }

    /**
     * The transaction that the code runs in.
     *
     * @param boundary by default {@link TransactionBoundary#REQUIRED} if the operation is durable,
     *     {@link TransactionBoundary#CALLERS} otherwise
     * @return a builder with this option
     */
    public OperationBuilder<T> transaction(TransactionBoundary boundary) {
        return new OperationBuilder<>(members, Optional.of(boundary), operations);
    }

    /**
     * How long the key stays locked without renewal, for example after a crash.
     *
     * @param lease between 1 second and 1 day
     * @return a builder with this option
     */
    public OperationBuilder<T> lease(Duration lease) {
        return with("lease", lease.toString());
    }

    /**
     * How long the lease of a running call is renewed at most.
     *
     * @param maximumHold at least the lease
     * @return a builder with this option
     */
    public OperationBuilder<T> maximumHold(Duration maximumHold) {
        return with("maximumHold", maximumHold.toString());
    }

    /**
     * How long the record of a finished call is retained.
     *
     * @param retention at least the lease
     * @return a builder with this option
     */
    public OperationBuilder<T> retention(Duration retention) {
        return with("retention", retention.toString());
    }

    /**
     * Runs each key at most once per period, and skips other calls; see {@link Idempotent#period()}.
     *
     * @param period at least one second
     * @return a builder with this option
     */
    public OperationBuilder<T> period(Duration period) {
        return with("period", period.toString());
    }

    /**
     * Validates the options and creates the operation.
     *
     * @return the operation
     * @throws IdempotencyException with {@link Refusal#INVALID_OPERATION} if the definition is wrong, with all reasons;
     *     or if its name belongs to another operation
     */
    public IdempotentOperation<T> build() {
        return operations.apply(members, boundary);
    }
}
