// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.util.List;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

/**
 * The records of durable calls, for operators: shows what runs, has failed or is in doubt, settles it by hand, lets a
 * finished call run again, and erases records. Inject it if {@code idempotent.datasource} is set, and let only
 * operators reach it: it checks no role.
 *
 * <p>Each step that changes a record names it by the {@link IdempotencyRecord#id()} that was read, and does nothing if
 * the record has changed since. Each leaves with the record who decided, when and why; the text is cut to the 255
 * characters of its column, and must hold no secrets. All steps are committed when they return, in transactions of
 * their own.
 *
 * <p>Before you decide, make sure that nothing is still running: the process has died, or the call has ended. Then look
 * at the remote system, which knows the call by its {@link #childKey(String, String) child key}.
 *
 * <p>Thread-safe. Every method throws an {@link IdempotencyException} with {@link Refusal#UNAVAILABLE} if the database
 * is unavailable.
 */
public interface IdempotencyRecords {

    /**
     * Finds a call by its key. Calls by one-time tokens are not found.
     *
     * @param operation the operation's name
     * @param tenant the tenant, if there are tenants
     * @param caller the caller's name, if keys are scoped to the caller: under {@link Idempotent#includePrincipal()},
     *     and for keys from a request header, where an unauthenticated caller has an empty name
     * @param key the parts of the key in their order, of the types that the call has: the number 7 is another key than
     *     the string "7", but a string also finds the constant of an enum with this name. Literal text that the annotation puts
     *     around an expression is a part, too. A job without a key has no parts
     * @return what is known; empty if there is no record, so that the next call runs
     */
    Optional<IdempotencyRecord> find(
            String operation, Optional<String> tenant, Optional<String> caller, @Nullable Object... key);

    /**
     * The calls in doubt.
     *
     * @param most how many at most, positive
     * @return the oldest first
     */
    List<IdempotencyRecord> inDoubt(int most);

    /**
     * The calls that run. Those that joined a transaction are seen once it has committed, as done.
     *
     * @param most how many at most, positive
     * @return the oldest first
     */
    List<IdempotencyRecord> running(int most);

    /**
     * The calls that threw an exception and committed all the same, so that their duplicates are rejected until retention ends.
     * Exceptions of {@link Idempotent#replayOn()} are results, and are not listed. This reads all finished records: do not poll it.
     *
     * @param most how many at most, positive
     * @return the newest first, each with its {@link IdempotencyRecord#failure()}
     */
    default List<IdempotencyRecord> failed(int most) {
        throw new UnsupportedOperationException("This implementation does not list failed calls");
    }

    /**
     * Lists the operations of this node that have a {@link Idempotent#period()}, once for each key and tenant. This
     * can read all records: do not poll it.
     *
     * @param most how many at most for each operation and database, positive; those due first are chosen
     * @return the jobs, ordered by state and name
     */
    default List<PeriodicJob> jobs(int most) {
        throw new UnsupportedOperationException("This implementation does not list jobs");
    }

    /**
     * The key that a call gave to another system, as that one knows it.
     *
     * @param id the record as it was seen
     * @param name as for {@link IdempotencyContext#childKey(String)}
     * @return the key; empty if the record has changed since
     */
    Optional<String> childKey(String id, String name);

    /**
     * Releases a key whose call did not happen: the next one runs. For a call in doubt, and for one that runs under
     * {@link Recovery#RETRY} and has surely died, so that its lease need not be waited for. If it is still running, it
     * cannot complete any more, and its transaction is rolled back.
     *
     * @param id the record as it was seen
     * @param who who decides
     * @param why why
     * @return false if the record has changed since, or its call is just ending; read it again
     * @throws IllegalStateException if the call has finished (see {@link #runAgain}), or runs under
     *     {@link Recovery#RECONCILE}: that one is in doubt when its lease has expired
     */
    boolean free(String id, String who, String why);

    /**
     * Settles a call in doubt as done: this result is replayed to duplicates.
     *
     * @param id the record as it was seen
     * @param result what the method would have returned; null only if it returns nothing
     * @param who who decides
     * @param why why
     * @return false if the record has changed since; read it again
     * @throws IllegalStateException if the record is not in doubt, or this application does not have its operation
     * @throws ResultNotStorableException if the method returns no such result; nothing is changed
     */
    boolean happened(String id, @Nullable Object result, String who, String why);

    /**
     * The same, with a result that comes as JSON, for example from a page or a request.
     *
     * @param id the record as it was seen
     * @param json the result as JSON. If the method returns a JAX-RS {@code Response}, its body
     * @param who who decides
     * @param why why
     * @return false if the record has changed since; read it again
     * @throws IllegalStateException if the record is not in doubt, or this application does not have its operation
     * @throws ResultNotStorableException if the method returns no such result; nothing is changed
     */
    boolean happenedWithJson(String id, String json, String who, String why);

    /**
     * Settles a call in doubt as done, with a result that is not known any more: duplicates are rejected with
     * {@link Refusal#ANSWER_GONE}.
     *
     * @param id the record as it was seen
     * @param who who decides
     * @param why why
     * @return false if the record has changed since; read it again
     * @throws IllegalStateException if the record is not in doubt, or this application does not have its operation
     */
    boolean happenedWithoutResult(String id, String who, String why);

    /**
     * Lets the reconciler be asked about a call in doubt in the next round of the job, instead of after the pause that
     * grows with each question. A call about which it was never asked is left: it is due as soon as it can no longer be
     * running.
     *
     * @param id the record as it was seen
     * @param who who decides
     * @param why why
     * @return false if the record has changed since; read it again
     * @throws IllegalStateException if the record is not in doubt
     */
    boolean askAgain(String id, String who, String why);

    /**
     * Lets a completed or failed call run again: its result is dropped, and the next call with its key runs. Nothing that the
     * first call did is undone, and the next one has the same child keys.
     *
     * @param id the record as it was seen
     * @param who who decides
     * @param why why
     * @return false if the record has changed since; read it again
     * @throws IllegalStateException if the record is not {@link IdempotencyRecord.State#SUCCEEDED}
     */
    default boolean runAgain(String id, String who, String why) {
        throw new UnsupportedOperationException("This implementation does not run calls again");
    }

    /**
     * Erases the key's text, the result and the former note of a finished or released record, in the database and in Redis. A finished
     * record still blocks duplicates until its retention ends: they are rejected with {@link Refusal#ANSWER_GONE}, or with
     * {@link Refusal#FAILED} if the call threw. The digests of key and payload, and the tenant, stay.
     *
     * @param id the record as it was seen
     * @param who who decides
     * @param why why; it stays with the record, so do not quote what you erase
     * @return false if the record has changed since; read it again
     * @throws IllegalStateException if the call runs or is in doubt
     * @throws IdempotencyException with {@link Refusal#UNAVAILABLE} also if Redis is down. Then only the database is erased: read
     *     the record and erase it again when Redis is back
     */
    default boolean erase(String id, String who, String why) {
        throw new UnsupportedOperationException("This implementation does not erase records");
    }
}
