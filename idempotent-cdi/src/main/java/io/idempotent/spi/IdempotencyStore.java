// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * Stores one record per digest. Each method is one atomic step; each step that changes a record names its owner, and a
 * step repeated for the same owner gives the same reply, because clients retry after a timeout.
 *
 * <pre>
 *              acquire                     complete (owner only)
 *   absent ────────────────► IN_PROGRESS ───────────────────────► SUCCEEDED ── retention ends ──► absent
 *     ▲                        │  ▲  │
 *     └── release (owner only) ┘  └──┤ renew (owner only)
 *                                    ├ lease expired: the next acquire takes over with a higher fencing token
 *                                    └ doubt (owner only), or lease expired under RECONCILE: IN_DOUBT, until a verdict
 *                                      makes it SUCCEEDED or absent
 * </pre>
 *
 * <p>Obligations: the store's own clock decides when a lease or retention has expired, never a client's; a record never
 * outlives its lease or retention; acquire compares fingerprints whatever the state; anything but a clear reply is
 * <em>unavailable</em>; no method throws when the store fails. Implementations are thread-safe. Every implementation
 * passes the same contract test, {@code StoreContract}, which needs AssertJ.
 *
 * <p>Override {@link #inspect}, so that records survive a change in what an endpoint compares; without it their retries get 422. To
 * tolerate changed payload classes, store {@link Reservation#secondFingerprint()} too.
 */
public interface IdempotencyStore {

    /**
     * Reserves the record for an attempt, or returns why not. Takes over a record whose lease has expired.
     *
     * @param reservation who asks for what
     * @return acquired, or the state of the record
     */
    Acquisition acquire(Reservation reservation);

    /**
     * Reads a record without creating or changing it. Called after {@link #acquire} reported a mismatch for an HTTP request,
     * because the record may have been stored when fingerprints were computed differently. By default the mismatch stands.
     *
     * @param digest which record
     * @param matches tests the record's fingerprint. It may read a large request body, so call it without holding a lock or a
     *     connection
     * @return what {@code acquire} returns to a duplicate if the fingerprint matches, otherwise a mismatch. If the record is
     *     gone, in progress with no remaining lease, so that the caller retries. Never acquired
     */
    default Acquisition inspect(Digest digest, Predicate<Fingerprint> matches) {
        return Acquisition.Refused.MISMATCH;
    }

    /**
     * Claims the record in the transaction of the calling thread, for a method that joins that transaction. The record
     * is done if that commits, and was never there if it does not. Until then the transaction locks out all other
     * calls: there is nothing to renew, to release or to put in doubt, and the hold has no fencing token. Waits for another
     * transaction at most until a lock timeout. Called only if {@link #completesInTransaction()} holds.
     *
     * @param reservation who asks for what
     * @param presumed how the record is done if the transaction commits and {@link #complete} was not called
     * @return acquired, or the state of the record; unavailable if the transaction can no longer commit
     */
    default Acquisition claim(Reservation reservation, Completion presumed) {
        return Acquisition.unavailable(
                new UnsupportedOperationException("This store claims nothing in a caller's transaction"));
    }

    /**
     * Notifies the store's cache that a transaction which had claimed the record did not commit, as far as is known.
     * Best effort, as {@link #committed}.
     *
     * @param hold what was claimed
     */
    default void rolledBack(Hold hold) {}

    /**
     * Renews leases, each independently of the others.
     *
     * @param renewals whose leases; any number, and no two of the same owner
     * @return one reply per renewal, in their order
     */
    List<Renewal.Answer> renew(List<Renewal> renewals);

    /**
     * Notifies the store's cache which leases {@link #renew} has confirmed. Best effort: the leases count already,
     * however long this takes.
     *
     * @param confirmed some of what {@code renew} was asked for; at least one
     */
    default void renewed(List<Renewal> confirmed) {}

    /**
     * Records success. On an absent record it stores the completion all the same, if the store can lose data; only
     * another owner's record prevents it.
     *
     * <p>If {@link #completesInTransaction()} holds, this is a part of the transaction of the calling thread: the
     * record is done if and when that transaction commits. Without a transaction that can still commit it is
     * unavailable; {@link #completeApart} is for that.
     *
     * @param hold what is held
     * @param completion what to record
     * @return applied, not owner, or unavailable
     */
    Transition complete(Hold hold, Completion completion);

    /**
     * Records success in a transaction of its own, whatever transaction the calling thread is in: for an effect that is
     * not part of that transaction. Otherwise like {@link #complete}.
     *
     * @param hold what is held
     * @param completion what to record
     * @return applied, not owner, or unavailable
     */
    default Transition completeApart(Hold hold, Completion completion) {
        return complete(hold, completion);
    }

    /**
     * Replaces the outcome that {@link #complete} recorded in the transaction of the calling thread, which has yet to
     * commit. Called only if {@link #completesInTransaction()} holds.
     *
     * @param hold what is held
     * @param outcome what to record instead
     * @return applied, not owner, or unavailable
     */
    default Transition amend(Hold hold, Bytes outcome) {
        return Transition.unavailable(
                new UnsupportedOperationException("A store that takes no part in a transaction has nothing to amend"));
    }

    /**
     * Replaces the outcome of an attempt that has succeeded, by itself: if a response differs from what was recorded
     * before it was sent. Without an effect on a record that is not this owner's success.
     *
     * @param hold what was held
     * @param outcome what to record instead
     * @return applied, not owner, or unavailable
     */
    default Transition amendApart(Hold hold, Bytes outcome) {
        return Transition.NOT_OWNER;
    }

    /**
     * Releases the record of an attempt that left no effect. Never joins the calling thread's transaction. If the
     * outcome of the attempt's transaction is unknown, this settles it: the step waits, within a bound, for a
     * transaction that still holds the record, and changes nothing that was committed.
     *
     * @param hold what is held
     * @return applied, already completed, not owner, or unavailable
     */
    Transition release(Hold hold);

    /**
     * Releases the record of an attempt whose transaction has committed, before {@link #committed} is called: a form
     * that was rejected gives its token back. Never joins the calling thread's transaction. A store that takes no part
     * in transactions has no completion by then.
     *
     * @param hold what was held
     * @return applied, or whatever says that the record stays
     */
    default Transition revoke(Hold hold) {
        return release(hold);
    }

    /**
     * Notes that it is not known whether the attempt had its effect, in cases in which {@link #release} would release the record:
     * duplicates are rejected as in doubt until a reconciler has decided. Settles the end of a transaction as
     * {@code release} does.
     *
     * @param hold what is held
     * @param reason why
     * @param askAfter how long no reconciler shall be asked yet, since the attempt may still be running; not negative
     * @return applied, already completed, not owner, or unavailable, also if the store does not support records in
     *     doubt
     */
    default Transition doubt(Hold hold, Doubt reason, Duration askAfter) {
        return Transition.unavailable(new UnsupportedOperationException("A volatile store holds no attempt in doubt"));
    }

    /**
     * Notifies the store's cache that the completion has committed. Best effort; touches no database and no
     * transaction, so that it can be called while a transaction ends.
     *
     * @param hold what was held
     * @param completion what {@link #complete} recorded
     * @return whether the cache now has the completion; the library does not rely on it
     */
    default boolean committed(Hold hold, Completion completion) {
        return false;
    }

    /**
     * Whether {@link #complete} takes part in the transaction of the calling thread.
     *
     * @return true for stores whose records are in the application's database
     */
    boolean completesInTransaction();
}
