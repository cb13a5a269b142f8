// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Stores the records of idempotent calls, one for each {@link Digest}. Each method is one atomic step. A method that
 * changes a record gets the id of the attempt that owns the record. Repeating a step for the same owner must give the
 * same reply, because clients retry after a timeout.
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
 * <p>An <em>attempt</em> is one try to run a call, and its random id is its {@link Owner}. It locks its key for a
 * <em>lease</em>, which the library renews while the method runs. The <em>outcome</em> is the serialized result, which
 * duplicates get until the <em>retention</em> expires. {@code docs/reference/own-store.md} shows a store for
 * MongoDB.
 *
 * <h2>Rules for every method</h2>
 *
 * <ul>
 *   <li><b>Check and write in one atomic step.</b> Many threads and nodes call the store at once. Put the condition
 *       into the write, or lock the record when you read it. That also holds inside a transaction, where a plain read
 *       locks nothing.
 *   <li><b>Use the store's clock,</b> never the node's. Take the time of the step, and not the start of its
 *       transaction, which is what {@code CURRENT_TIMESTAMP} returns in some databases. That would shorten the
 *       retention by the method's duration. A record blocks its key until its latest lease or its retention expires,
 *       and no longer.
 *   <li><b>Do not throw, and do not log.</b> After a failure or an unclear reply, return
 *       {@link Acquisition#unavailable}, {@link Transition#unavailable} or {@link Renewal.Answer#UNKNOWN}.
 *   <li><b>Limit every wait</b> to a few seconds, well below the lease, because the library sets no timeout.
 *   <li><b>Check the owner.</b> Unless its comment says otherwise, a method that takes a {@link Hold} and returns a
 *       {@link Transition} writes only if the record has that owner and the required state. It then replies
 *       {@link Transition#APPLIED}, and otherwise {@link Transition#NOT_OWNER}. An expired lease is no obstacle, as
 *       long as no other attempt has taken the key.
 *   <li>If the store {@linkplain #completesInTransaction() completes in transactions}, <b>{@link #claim},
 *       {@link #complete} and {@link #amend} use the thread's transaction.</b> Without one that can commit, they reply
 *       <em>unavailable</em>. The other methods commit by themselves, even if the thread has a transaction.
 * </ul>
 *
 * <p>Every implementation must pass the contract test {@code StoreContract}, which needs AssertJ.
 *
 * <h2>The fields of a record</h2>
 *
 * <ul>
 *   <li>The unique <em>id</em> is {@link Reservation#digest()}, which has 32 bytes. It covers the operation, the
 *       tenant, the caller and the key.
 *   <li>The <em>state</em> is in progress, succeeded or released.
 *   <li>The <em>owner</em> is the {@code UUID} of {@link Reservation#owner()}.
 *   <li>The <em>fingerprint</em> is {@link Reservation#fingerprint()}, which has 16 bytes. It detects a key that is
 *       reused for another payload. The optional {@link Reservation#secondFingerprint()} lets a retry match after the
 *       payload's class has changed.
 *   <li><em>Since</em> is the time of the reservation or claim.
 *   <li><em>Until</em> is now plus {@link Reservation#lease()} while the record is in progress. Afterwards it is now
 *       plus {@link Completion#retention()}, which can be 3,650 days.
 *   <li>The <em>outcome</em> is {@link Completion#outcome()}. It can have any byte value, can be empty, and by default
 *       has about 8 MiB at most.
 *   <li>The <em>fencing token</em> of a durable store is a {@code long} that grows with each reservation of the key,
 *       even after a release or a purge. For example, take the last token plus one, or the time in microseconds if that
 *       is greater.
 * </ul>
 *
 * <p>An application's store can ignore {@code origin()}, {@code retention()}, {@code recovery()} and
 * {@code commitsAsync()} of the reservation, and {@code failure()} of the completion.
 *
 * <h2>Purging</h2>
 *
 * <p>A record is <em>gone</em> if it is absent, released, or succeeded and past its retention. The library deletes
 * nothing, so purge old records yourself. Wait for some time after <em>until</em>, such as a day, because jobs read
 * expired records. Never delete a record early: its call would run again. If you {@linkplain #renew store renewals
 * apart}, the <em>until</em> of a record in progress can be past, so the purge must also wait for longer than any call
 * runs. One record, with a retention of ten years, has the secret that signs tokens.
 *
 * <h2>Durable and volatile stores</h2>
 *
 * <p>An application provides its store as a CDI bean, whose role depends on a setting:
 *
 * <ul>
 *   <li>With {@code idempotent.store=custom} the bean is the <em>durable</em> store, in place of an SQL database. It
 *       must {@linkplain #completesInTransaction() complete in transactions}, override {@link #claim},
 *       {@link #completeApart}, {@link #amend}, {@link #amendApart} and {@link #revoke}, and also pass
 *       {@code TransactionContract} and {@code FaultContract}. The library logs its outages, and reports them in the
 *       readiness check.
 *   <li>Without that setting the bean is the <em>volatile</em> store, in place of Redis. The library then neither
 *       requires nor begins a transaction for a call, whatever {@link #completesInTransaction()} returns.
 * </ul>
 *
 * <p>Only the library's own stores support {@code RECONCILE}, so the records of a bean are never in doubt. A bean
 * need not override {@link #doubt}, {@link #committed}, {@link #rolledBack} or {@link #renewed}.
 *
 * <p>The records of a durable bean last for {@code idempotent.sql.retention}, and those of a volatile bean for
 * {@code idempotent.redis.retention}. With a durable bean, the console shows health and activity, but its lists of
 * records and jobs respond with 409.
 *
 * <p>If the database reads from snapshots, a waiting duplicate cannot run on an older snapshot of its caller's
 * transaction. Its caller may get 409 or 503, and must retry that transaction. Such a duplicate does not wait for an
 * exhausted pool, either. The snapshot can also be too old if many waiting calls with different keys begin at once.
 *
 * <p>Override {@link #inspect}, so that records survive a change in what an endpoint compares. Otherwise retries of the
 * earlier requests get 422. To tolerate changed payload classes, also store {@link Reservation#secondFingerprint()}.
 * For periodic jobs, override {@link #jobRecords}. The test kit has a contract for each of the three.
 */
public interface IdempotencyStore {

    /**
     * Reserves the record for an attempt, or returns why that is not possible. If the lease of the record's owner has
     * expired, the attempt takes the record over. This method never joins the calling thread's transaction.
     *
     * <p>Apply the first rule that matches:
     *
     * <ol>
     *   <li>If the record is gone, or in progress with an expired lease, write all its fields anew, as in progress.
     *       Reply {@link Acquisition.Acquired}, with the new fencing token in its {@link Hold}. Only this rule writes.
     *   <li>If the record is in progress with this owner, reply {@code Acquired} with the same hold as before.
     *   <li>If the record's fingerprints fail {@link Reservation#matches}, reply {@link Acquisition.Refused#MISMATCH}.
     *   <li>If the record is in progress, reply {@link Acquisition.InProgress}.
     *   <li>If the record has succeeded, reply {@link Acquisition.Succeeded}.
     * </ol>
     *
     * <p>A one-time token has a deadline, {@link Reservation#usableUntil()}. If the first rule matches after that
     * deadline, a durable store leaves the key free, and replies {@link Acquisition.Refused#EXPIRED}. A token then
     * never runs again after its record is purged, even on a node whose clock is slow.
     *
     * @param reservation the record to lock, the attempt that asks for it, and the durations that apply
     * @return {@link Acquisition.Acquired}, or else the state of the record
     */
    Acquisition acquire(Reservation reservation);

    /**
     * Reads a record without creating or changing it. The library calls this after {@link #acquire} has reported a
     * mismatch for an HTTP request, because the record may have been stored when fingerprints were computed
     * differently. With {@code idempotent.store=custom}, it also reads an absent record to find out whether the store
     * is up, and follows the first call for a duplicate that waits in its caller's transaction. This method never joins
     * the calling thread's transaction. The default implementation returns a mismatch.
     *
     * <p>Always ask the database, and read only what has committed. Report an expired lease as
     * {@link Acquisition.InProgress} with no remaining lease.
     *
     * <p>Without this method, the readiness check reserves and releases a key instead of reading one. If the database
     * reads from snapshots, a duplicate in its caller's transaction then waits in vain.
     *
     * @param digest identifies the record
     * @param matches tests the record's fingerprint. It may read a large request body, so call it without holding a
     *     lock or a connection
     * @return the reply that {@code acquire} would give a duplicate if the fingerprint matches, and otherwise a
     *     mismatch. If the record is gone, {@link Acquisition.InProgress} with no remaining lease, so that the caller
     *     retries. Never {@link Acquisition.Acquired}
     */
    default Acquisition inspect(Digest digest, Predicate<Fingerprint> matches) {
        return Acquisition.Refused.MISMATCH;
    }

    /**
     * Inserts the record in the calling thread's transaction, for a method that joins that transaction. This is called
     * a <em>claim</em>. If the transaction commits, the record is done. If it rolls back, the record never existed.
     *
     * <p>Until then the transaction locks out all other calls with the key. So a claim is never renewed, released or
     * marked as in doubt, and it has no fencing token. This method waits for another transaction at most until a lock
     * timeout. The library calls it only if {@link #completesInTransaction()} returns true.
     *
     * <p>Follow the rules of {@link #acquire}, but write the record as already completed with {@code presumed}, and
     * return {@link Reservation#hold()} as the hold. While the transaction is open, another attempt may wait, or get
     * {@link Acquisition.InProgress} or <em>unavailable</em>.
     *
     * @param reservation the record to lock, the attempt that asks for it, and the durations that apply
     * @param presumed the completion that the record has if the transaction commits and {@link #complete} was not
     *     called
     * @return {@link Acquisition.Acquired}, or else the state of the record; <em>unavailable</em> if the transaction
     *     can no longer commit
     */
    default Acquisition claim(Reservation reservation, Completion presumed) {
        return Acquisition.unavailable(
                new UnsupportedOperationException("This store claims nothing in a caller's transaction"));
    }

    /**
     * Notifies the store's cache that a transaction which had claimed the record did not commit, as far as is known.
     * The notification is best effort, like {@link #committed}.
     *
     * @param hold identifies the record that was claimed
     */
    default void rolledBack(Hold hold) {}

    /**
     * Renews leases, each independently of the others.
     *
     * <p>If a record is in progress with the owner of {@link Renewal#hold()}, let its lease expire at now plus
     * {@link Renewal#lease()}, and reply {@code CONFIRMED}. Otherwise reply {@code LOST}.
     *
     * <p><b>With snapshot isolation, store renewals apart from the record.</b> The method's transaction cannot write a
     * record that has changed since its snapshot, so every call that was renewed would fail. For the same reason, a
     * duplicate must not write the record. Every step that looks at a lease must then read its renewal, too.
     *
     * @param renewals the leases to renew; any number, but at most one for each owner
     * @return one reply per renewal, in their order
     */
    List<Renewal.Answer> renew(List<Renewal> renewals);

    /**
     * Notifies the store's cache which leases {@link #renew} has confirmed. The notification is best effort. The leases
     * are already renewed, no matter how long this method takes.
     *
     * @param confirmed the renewals that {@code renew} has confirmed; at least one
     */
    default void renewed(List<Renewal> confirmed) {}

    /**
     * Records that the attempt has finished. A store that can lose data stores the completion even if the record is
     * missing. Only a record of another owner prevents that.
     *
     * <p>If {@link #completesInTransaction()} returns true, this method writes in the calling thread's transaction, so
     * the record is done only when that transaction commits. If the thread has no transaction that can still commit,
     * the reply is <em>unavailable</em>. The library uses {@link #completeApart} to record an outcome outside that
     * transaction.
     *
     * <p>Such a store replaces the presumed completion of a {@link #claim}. But it returns {@link Transition#NOT_OWNER}
     * for a reserved record that an earlier transaction has completed, even for the same owner, because a second commit
     * would repeat the call's effect.
     *
     * <p>A reserved record must be in progress, while a claimed one can have any state. Store the outcome and the new
     * <em>until</em>, and mark the record as succeeded. If {@link Completion#outcome()} is absent, as in
     * {@link Completion#FREE}, mark the record as released instead.
     *
     * @param hold identifies the record and the attempt that owns it
     * @param completion the outcome to store and its retention
     * @return {@link Transition#APPLIED}, {@link Transition#NOT_OWNER} or {@link Transition#unavailable}
     */
    Transition complete(Hold hold, Completion completion);

    /**
     * Records that the attempt has finished, like {@link #complete}, but in a separate transaction. The library uses
     * this for an effect that is not part of the calling thread's transaction.
     *
     * <p>The record must be in progress. If this owner has already completed it, reply {@link Transition#APPLIED}, and
     * leave the first outcome as it is.
     *
     * @param hold identifies the record and the attempt that owns it
     * @param completion the outcome to store and its retention
     * @return {@link Transition#APPLIED}, {@link Transition#NOT_OWNER} or {@link Transition#unavailable}
     */
    default Transition completeApart(Hold hold, Completion completion) {
        return complete(hold, completion);
    }

    /**
     * Replaces the outcome that {@link #complete} recorded in the transaction of the calling thread, which has yet to
     * commit. The library calls this only if {@link #completesInTransaction()} returns true.
     *
     * <p>The record must have succeeded. Change only its outcome, and not its retention.
     *
     * @param hold identifies the record and the attempt that owns it
     * @param outcome the outcome to store instead
     * @return {@link Transition#APPLIED}, {@link Transition#NOT_OWNER} or {@link Transition#unavailable}
     */
    default Transition amend(Hold hold, Bytes outcome) {
        return Transition.unavailable(
                new UnsupportedOperationException("A store that takes no part in a transaction has nothing to amend"));
    }

    /**
     * Replaces the outcome of an attempt that has succeeded, independently of the calling thread's transaction. The
     * library calls this if the final HTTP response differs from the outcome that was recorded earlier. Nothing changes
     * unless this owner has completed the record.
     *
     * <p>The record must have succeeded. Change only its outcome, and not its retention.
     *
     * @param hold identifies the record and the attempt that completed it
     * @param outcome the outcome to store instead
     * @return {@link Transition#APPLIED}, {@link Transition#NOT_OWNER} or {@link Transition#unavailable}
     */
    default Transition amendApart(Hold hold, Bytes outcome) {
        return Transition.NOT_OWNER;
    }

    /**
     * Releases the record of an attempt that left no effect, so that the next call runs. This method never joins the
     * calling thread's transaction.
     *
     * <p>If it is unknown whether the attempt's transaction has committed, this method finds out. It waits for a
     * limited time for a transaction that still locks the record, and does not change a completion that has committed.
     * Instead of waiting, it may make that transaction fail, or reply <em>unavailable</em>.
     *
     * <p>The record must be in progress or already released. If it has succeeded with this owner, reply
     * {@link Transition#ALREADY_COMPLETED}.
     *
     * @param hold identifies the record and the attempt that owns it
     * @return {@link Transition#APPLIED}, {@link Transition#ALREADY_COMPLETED}, {@link Transition#NOT_OWNER} or
     *     {@link Transition#unavailable}
     */
    Transition release(Hold hold);

    /**
     * Releases the record of an attempt although its transaction has committed, so that a user can correct a rejected
     * form and submit it with the same one-time token. The library calls this before {@link #committed}. This method
     * never joins the calling thread's transaction. The default implementation calls {@link #release}, because a store
     * that takes no part in transactions has not recorded a completion at this point.
     *
     * <p>In a store that completes in transactions, the record must have succeeded or be already released.
     *
     * @param hold identifies the record and the attempt that completed it
     * @return {@link Transition#APPLIED} if the record is released, and otherwise the reply that says why it is not
     */
    default Transition revoke(Hold hold) {
        return release(hold);
    }

    /**
     * Marks the record as in doubt, because it is unknown whether the attempt took effect. Duplicates are then rejected
     * until a reconciler has decided. This method applies to the same records as {@link #release}, and finds out in the
     * same way whether the attempt's transaction has committed. An application's store need not override it.
     *
     * @param hold identifies the record and the attempt that owns it
     * @param reason why the outcome is unknown
     * @param askAfter how long to wait before a reconciler is asked, because the attempt may still be running; not
     *     negative
     * @return the same replies as {@link #release}; {@link Transition#unavailable} if the store does not support
     *     records in doubt
     */
    default Transition doubt(Hold hold, Doubt reason, Duration askAfter) {
        return Transition.unavailable(new UnsupportedOperationException("A volatile store holds no attempt in doubt"));
    }

    /**
     * Notifies the store's cache that the completion has committed. The notification is best effort. It must not use a
     * database or a transaction, because it can be called while a transaction ends.
     *
     * @param hold identifies the record and the attempt that completed it
     * @param completion what {@link #complete} recorded
     * @return whether the cache now has the completion; the library does not rely on it
     */
    default boolean committed(Hold hold, Completion completion) {
        return false;
    }

    /**
     * Returns the store's support for periodic jobs. Without it, the record of a late run or of an earlier schedule can
     * make a job miss ticks, which the library logs as warning 817 or 540. If the job returns a result, a single missed
     * tick can go unreported.
     *
     * @return the same records as those of this store; empty by default
     * @since 1.5.0
     */
    default Optional<JobRecords> jobRecords() {
        return Optional.empty();
    }

    /**
     * Returns whether an exception reports that the database has aborted a transaction, because another transaction
     * wrote the same data. With {@code idempotent.store=custom}, {@code runEach} then runs its item again, and never
     * reports it as failed. So return false for every error that an item can cause by itself, or that item would block
     * its consumer.
     *
     * @param failure the exception of a batch's item, or one of its causes; it can come from the application's writes
     * @return whether the same work can succeed in a new transaction; false by default
     * @since 1.6.0
     */
    default boolean abortedByConflict(Throwable failure) {
        return false;
    }

    /**
     * Returns whether {@link #complete} takes part in the transaction of the calling thread.
     *
     * @return true for stores whose records are in the application's database
     */
    boolean completesInTransaction();
}
