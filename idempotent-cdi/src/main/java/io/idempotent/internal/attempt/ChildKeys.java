// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.attempt;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

import io.idempotent.KeyReusedException;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.key.DigestEncoder;
import io.idempotent.internal.operation.Call;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.store.ChildKeyUse;
import io.idempotent.internal.store.LayeredStore;
import io.idempotent.spi.EarlierFingerprints;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Transition;

/**
 * Creates the child keys of one attempt: idempotency keys that the method derives from its own key and sends to
 * downstream systems. Thread-safe.
 *
 * <p>This class also detects a retry that reuses child keys with a changed payload. A child key does not depend on the
 * payload, so the downstream system would treat that retry as a duplicate of the failed attempt. For example, the
 * failed attempt charged 10, and the retry asks for 500. The payment provider would only confirm the earlier charge,
 * but the method would credit 500.
 */
public final class ChildKeys {
    private final Call call;
    private final Hold hold;
    private final Optional<ChildKeyUse.Store> store;
    private final Optional<ChildKeyUse> earlier;
    private final boolean hasOtherPayload;
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private final AtomicBoolean areUsed = new AtomicBoolean();

    ChildKeys(Call call, Hold hold) {
        this.call = call;
        this.hold = hold;
        this.store = storeOf(call, hold);
        this.earlier = store.flatMap(found -> found.takeEarlierUse(hold));
        this.hasOtherPayload = earlier.filter(use -> !matches(use)).isPresent();
    }

    /**
     * Returns the store that remembers whether a failed attempt sent derived idempotency keys to downstream systems, or
     * empty if that is not tracked for this call. It is not tracked if the call claims its key, because the rollback of
     * a failed call then leaves no record. Nor is it tracked for a key that is meant to run repeatedly, such as a
     * periodic job's, because each run may have a new payload.
     */
    private static Optional<ChildKeyUse.Store> storeOf(Call call, Hold hold) {
        boolean isBound = hold.fence().isPresent()
                && !call.fingerprint().equals(Fingerprint.NONE)
                && !call.definition().hasPeriod()
                && call.definition().whenSucceeded() != WhenSucceeded.RUN_AGAIN;
        return isBound && LayeredStore.innermost(call.operation().store()) instanceof ChildKeyUse.Store found
                ? Optional.of(found)
                : Optional.empty();
    }

    private boolean matches(ChildKeyUse use) {
        return call.reservation(hold.owner()).matches(use.fingerprint(), use.secondFingerprint())
                || call.earlier().compare(use.fingerprint()) == EarlierFingerprints.Match.SAME;
    }

    /**
     * Returns false if the call must be rejected, because an earlier attempt sent the same derived idempotency keys to
     * downstream systems with another payload. An attempt that crashed could not record whether it sent any. It is
     * assumed to have done so if the operation's {@code childKeys} attribute is not empty.
     */
    public boolean admit() {
        boolean wereUsed = earlier.filter(ChildKeyUse::isCertain).isPresent()
                || !call.definition().childKeys().isEmpty();
        return !wereUsed || acceptPayload();
    }

    String use(String name) {
        if (call.definition().hasPeriod()) {
            call.operation()
                    .warnings()
                    .once(
                            Message.CHILD_KEY_IN_JOB,
                            "childKey returns the same key in every period, so its receiver can drop later runs as"
                                    + " duplicates. Put what identifies the work into the name,"
                                    + " and suppress this warning");
        }
        areUsed.set(true);
        if (!acceptPayload()) {
            throw new KeyReusedException(call.operation().name());
        }
        return DigestEncoder.childKey(hold.digest(), name);
    }

    private boolean acceptPayload() {
        if (hasOtherPayload && call.definition().rejectsReusedChildKeys()) {
            return false;
        }
        if (hasOtherPayload && !hasWarned.getAndSet(true)) {
            call.operation()
                    .warnings()
                    .each(
                            Message.CHILD_KEY_REUSED,
                            "a retry has another payload under the child key of a failed attempt, so the receiver"
                                    + " may confirm the first payload instead; check the call there, and set"
                                    + " idempotent.reject-reused-child-keys=true");
        }
        return true;
    }

    /**
     * Returns whether the released record must note that idempotency keys derived from this call's key may have been
     * sent to downstream systems. The note lets the next attempt detect that it would send the same keys with a changed
     * payload.
     */
    boolean mustRecordUse() {
        return store.isPresent() && (areUsed.get() || earlier.isPresent());
    }

    /**
     * Writes to the released record that keys may have been sent to downstream systems, so that a retry with another
     * payload is detected. Returns the given reply of the store to the release, or "unavailable" if this write failed
     * and must be retried.
     */
    public Transition afterRelease(Transition reply) {
        if (reply != Transition.APPLIED || !mustRecordUse()) {
            return reply;
        }
        ChildKeyUse first = earlier.orElseGet(() -> new ChildKeyUse(
                true, call.fingerprint(), call.reservation(hold.owner()).secondFingerprint()));
        ChildKeyUse use =
                new ChildKeyUse(first.isCertain() || areUsed.get(), first.fingerprint(), first.secondFingerprint());
        Transition noted = store.orElseThrow().recordUse(hold, use, call.retention());
        return noted.isUnavailable() ? noted : reply;
    }
}
