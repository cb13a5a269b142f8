// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import jakarta.enterprise.util.Nonbinding;
import jakarta.interceptor.InterceptorBinding;

/**
 * Makes a call of the annotated method happen once for each key.
 *
 * <p>The first call with a key runs the method. While it runs, a duplicate is rejected with
 * {@link OperationInProgressException} or waits ({@link #whenInProgress()}); after it succeeded, a duplicate gets the
 * first call's result, is rejected, or runs again ({@link #whenSucceeded()}). A call whose failure is proven to have
 * left no effect releases its key.
 *
 * <p>With {@code idempotent.defaults=1.1}, any exception rolls back the method's own transaction, unless
 * {@code dontRollbackOn} or an EJB's {@code @ApplicationException} lets it commit. Without that setting, or in a
 * caller's transaction, a checked exception needs {@code rollbackOn}: if it commits, the call's duplicates are
 * rejected. A method whose result asks for a retry calls
 * {@link IdempotencyContext#markNotDone()}.
 *
 * <p>The key comes from the arguments: from the parameters marked {@link IdempotencyKey}, or from {@link #key()}. A
 * null, blank or unresolved key part rejects the call with {@link KeyInvalidException} before the method runs.
 * {@link KeyType#OPTIONAL_PARAM} runs a call without a key instead.
 *
 * <pre>{@code
 * @Transactional
 * @Idempotent(name = "book-payment",
 *             key = {"#{channel}", "#{notification.notifyId}"},
 *             payload = {"#{notification.orderNo}", "#{notification.amount}"})
 * public Receipt book(String channel, Notification notification) { ... }
 * }</pre>
 *
 * <p>A JAX-RS resource method with such a key may return a {@code Response}, for example to receive a webhook. With
 * {@code idempotent-jaxrs-filter} it is stored and replayed as for {@link KeyType#HEADER}.
 *
 * <p>The annotated method must be public, protected or package-private, neither static nor final, and called through
 * the bean's contextual reference: only ArC intercepts self-invocation. A method that cannot be intercepted fails
 * deployment. Durations are written as {@code 500ms}, {@code 30s}, {@code 5m}, {@code 12h}, {@code 7d}, or in
 * ISO-8601; an empty string takes the default from the
 * settings. Durations and enums can be overridden by MicroProfile Config under
 * {@code <class>/<method>/Idempotent/<attribute>}, for a class-level annotation also under
 * {@code <class>/Idempotent/<attribute>}.
 *
 * <p>A method that returns a {@code CompletionStage} or {@code CompletableFuture} is done when its stage is: a normal
 * completion is recorded with its value, an exceptional one releases the key or is a result of {@link #replayOn()}, and
 * a cancelled or timed-out one keeps the key locked until the lease expires, because it may still be running.
 * Duplicates get a completed stage, and every rejection is a failed stage. No transaction takes part, so a durable
 * method must name {@link #recovery()}. Cancelling the returned stage does not cancel the method. The same holds for
 * Mutiny's {@code Uni}, where each subscription is a call. Such methods may be called on an event loop of Vert.x.
 *
 * <p>Interceptors run at {@code PLATFORM_BEFORE + 160}, outside {@code @Transactional} and MicroProfile Fault
 * Tolerance, at {@code PLATFORM_BEFORE + 210}, inside the transaction, and last of all, around the method itself. A
 * result that another interceptor returns in the method's place, such as a {@code @Fallback}, reaches the caller and is
 * no success: the key is released for the next call.
 */
@Documented
@Inherited
@InterceptorBinding
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Idempotent {

    /**
     * The stable name of the operation, part of the stored key. Default: class and method name; for an inherited
     * method, the class that has the annotation. Two methods with one name fail deployment; a renamed operation loses
     * its records.
     *
     * @return the operation's name, at most 200 characters; empty for the default
     */
    @Nonbinding
    String name() default "";

    /**
     * Where the key comes from. {@link KeyType#HEADER} and {@link KeyType#TOKEN} are for JAX-RS resource methods; they
     * take neither {@link #key()} nor {@link #payload()}, since the whole request is compared.
     *
     * @return {@link KeyType#PARAM} by default
     */
    @Nonbinding
    KeyType type() default KeyType.PARAM;

    /**
     * For keys that come with the request: the header that carries this operation's key, such as {@code webhook-id}. Its value
     * needs no quotes.
     *
     * @return the header's name; empty for {@code idempotent.http.key-header}
     */
    @Nonbinding
    String keyHeader() default "";

    /**
     * For keys that come with the request: whether this operation accepts requests without authentication.
     *
     * @return {@link AnonymousAccess#DEFAULT} by default
     */
    @Nonbinding
    AnonymousAccess anonymous() default AnonymousAccess.DEFAULT;

    /**
     * The parts of the key, in order: strings with expressions over the method's parameters, as in
     * <code>"#{order.number}"</code>. An expression names a parameter and, joined by dots, record components, getters,
     * public fields and entries of maps; {@code [0]} reads a list or an array, {@code ['order-id']} a name of any
     * letters. Parameters are named as in the source when it is compiled with {@code -parameters}.
     *
     * <p>Expressions read one value each; they neither calculate nor call methods. Every value is framed by its length,
     * so that no two different tuples of values make one key. Numbers and times are normalised: 99.9 and 99.90 are one
     * key. Plain text may stand around expressions, as in <code>"order-#{order.number}"</code>. Text that may have been
     * meant as an expression, such as {@code "#order"} or {@code "order"}, fails deployment; <code>"#{'#order'}"</code>
     * is that text.
     *
     * <p>Options around a path change how it counts, and nest. With <code>"#{text(event.id)}"</code>, 5550001 and
     * "5550001" are one key; <code>"#{optional(scan.truck)}"</code> may be null or blank;
     * <code>"#{anyLength(body)}"</code> may have more than 255 characters. {@link KeyPart} has the details. A record or
     * class with exactly one field counts as the value of that field. A record with several components is a composite
     * key. <code>"#{message['orderId']}"</code> reads a property of a JMS message.
     *
     * <p>A key without an expression is one for all calls. It deploys on methods without parameters, with
     * {@link WhenSucceeded#RUN_AGAIN}, as for a job that must not run twice at once, with a {@link #period()}, and with
     * {@link #includePrincipal()}.
     *
     * @return the key's texts; empty when parameters are marked {@link IdempotencyKey}
     */
    @Nonbinding
    String[] key() default {};

    /**
     * What must not change under one key, in the syntax of {@link #key()}. A call with a known key and another payload
     * is rejected with {@link KeyReusedException}. After a failure it runs, unless the failed attempt has used a child
     * key and {@code idempotent.reject-reused-child-keys} is on. Default: nothing is compared.
     *
     * @return the payload's texts, each with an expression
     */
    @Nonbinding
    String[] payload() default {};

    /**
     * Whether keys are scoped to the caller: two callers with one key are two calls, and neither can read or block the
     * other's. The caller is named by the application's {@code PrincipalResolver} bean, else by the container's
     * {@code java.security.Principal}. An anonymous caller is rejected with {@link Refusal#ANONYMOUS}.
     *
     * @return false by default: a key is the same for all callers, like the event id of a webhook
     */
    @Nonbinding
    boolean includePrincipal() default false;

    /**
     * What a duplicate gets while the first call runs. With {@code idempotent.defaults=1.1}, a request with a header
     * key waits even under {@code REJECT}; {@code waitLimit = "0s"} rejects it at once.
     *
     * @return {@link WhenInProgress#REJECT} by default
     */
    @Nonbinding
    WhenInProgress whenInProgress() default WhenInProgress.REJECT;

    /**
     * How long a duplicate waits for the first call; from zero to the lease.
     *
     * @return a duration; empty for the default in {@code docs/settings.md}
     */
    @Nonbinding
    String waitLimit() default "";

    /**
     * How long a rejected caller should wait before it retries. Capped at the remaining lease.
     *
     * @return a duration of at least one second; empty for the default in {@code docs/settings.md}
     */
    @Nonbinding
    String retryAfter() default "";

    /**
     * What a duplicate gets after the first call succeeded.
     *
     * @return {@link WhenSucceeded#REPLAY} by default
     */
    @Nonbinding
    WhenSucceeded whenSucceeded() default WhenSucceeded.REPLAY;

    /**
     * Exceptions that are replayed like results: such an exception is stored by its type's name and message, and thrown
     * again to duplicates as the listed type, which needs a public constructor with the message as its only parameter,
     * or none if the message is always the same. If that constructor drops state of the first exception, such as an
     * error code, duplicates are rejected. Subclasses of a listed type count as that type. An exception that a timeout
     * or a cancellation has caused is no result: the effect may still happen. A call that joins a transaction, as that
     * of an EJB does by default, or that is {@link Durability#CLAIMED}, stores the exception only if that transaction
     * commits.
     *
     * @return the exception types; none by default
     */
    @Nonbinding
    Class<? extends Exception>[] replayOn() default {};

    /**
     * For keys that come with the request, and for resource methods that return a {@code Response}: error responses with
     * one of these statuses are stored and replayed. Never 401, 403, 408, 409, 425 or 429.
     *
     * @return HTTP statuses from 400 to 499; none by default
     */
    @Nonbinding
    int[] replayStatuses() default {};

    /**
     * Whether a returned 5xx, or a returned status that releases the key, rolls the transaction back.
     *
     * @return {@link OnErrorStatus#DEFAULT} by default, which follows {@code idempotent.rollback-on-error-status}
     */
    @Nonbinding
    OnErrorStatus onErrorStatus() default OnErrorStatus.DEFAULT;

    /**
     * Where the record of the call is stored, which determines the guarantee.
     *
     * @return {@link Durability#AUTO} by default
     */
    @Nonbinding
    Durability durability() default Durability.AUTO;

    /**
     * What happens to an attempt whose outcome is unknown. A {@link Durability#DURABLE} method that is not itself
     * transactional must name it.
     *
     * @return {@link Recovery#UNSPECIFIED} by default
     */
    @Nonbinding
    Recovery recovery() default Recovery.UNSPECIFIED;

    /**
     * The success status, without a body, that a duplicate gets while its first call is in doubt. For senders that must
     * stop retrying, such as a payment provider's webhook. It means "received", not "done", so set it only together
     * with {@link Recovery#RECONCILE}, and only if an operator settles what stays in doubt. Callers other than HTTP
     * clients still get {@link InDoubtException}.
     *
     * @return a status from 200 to 299; 0, the default, rejects such a duplicate
     */
    @Nonbinding
    int acknowledgeInDoubt() default 0;

    /**
     * The names that the method passes to {@link IdempotencyContext#childKey(String)}. Operators see these child keys beside each
     * record, also after a crash, and can look the call up on the remote side. A name that is not listed works all the same, but
     * an operator must type it.
     *
     * @return the names; none by default
     */
    @Nonbinding
    String[] childKeys() default {};

    /**
     * How long the key stays locked without renewal, for example after a crash. Renewed at a third of it, or a little
     * earlier together with others, while the method runs.
     *
     * @return a duration between 1 second and 1 day; empty for {@code idempotent.lease}
     */
    @Nonbinding
    String lease() default "";

    /**
     * How long the lease of a running method is renewed at most; afterwards it expires, and another call may take over.
     *
     * @return a duration, at least the lease; empty for the default in {@code docs/settings.md}
     */
    @Nonbinding
    String maximumHold() default "";

    /**
     * How long the record of a finished call is retained. A later duplicate runs again.
     *
     * @return a duration, at least the lease; empty for {@code idempotent.sql.retention} if the
     *     operation is durable, {@code idempotent.redis.retention} otherwise
     */
    @Nonbinding
    String retention() default "";

    /**
     * Runs a scheduled method at most once per period across all nodes, whenever their timers fire. Other calls are
     * duplicates, and do not run it. By the store's clock, runs are due at least the period less a tolerance apart, and
     * do not overlap within {@link #maximumHold()}. A late run of an EJB timer or of Quarkus's scheduler counts from
     * its tick, unless the timer fires more often than the period. Any other run counts from its start.
     *
     * <p>The tolerance, for timers that fire early, is a tenth of the period and
     * at most 15 seconds. A failed run does not count: a checked exception, too, rolls back the method's own
     * transaction, unless {@code dontRollbackOn} or {@link #replayOn()} lists it.
     *
     * <p>The method needs no key, unless it has parameters that are not its scheduler's. With a key, each key has its
     * own period. {@link WhenInProgress#SKIP} replaces {@link WhenInProgress#REJECT}, except with
     * {@link WhenSucceeded#REJECT}. No {@link #recovery()} is needed: the next call repeats a run that crashed.
     *
     * @return a duration of at least one second, in place of {@link #retention()}; empty for no period
     */
    @Nonbinding
    String period() default "";
}
