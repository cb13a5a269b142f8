// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;

import io.idempotent.internal.protocol.CallDriver.Caller;
import io.idempotent.internal.protocol.Gate.Entry;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.spi.Owner;

/**
 * A call on its way to its key.
 *
 * @param begin the time at which the call began, which its events need
 * @param transaction the transaction of the calling thread
 * @param owner the id under which the call asks
 * @param mayClaim whether the key may be claimed in that transaction
 * @param isRetaking whether an earlier attempt in this transaction has held the key, and released it
 * @param askedAt the ticker's reading when the call began to ask
 */
public record KeyRequest(
        Call call,
        Entry entry,
        Caller caller,
        long begin,
        Optional<Transaction> transaction,
        Owner owner,
        boolean mayClaim,
        boolean isRetaking,
        long askedAt) {
    boolean joins() {
        return transaction.isPresent() && call.operation().joins();
    }

    /** Returns whether the call claims its key in the transaction, instead of reserving it. */
    public boolean claims() {
        return joins() && mayClaim && call.operation().recordsInTransaction();
    }

    public boolean isTransactionActive() {
        return transaction.orElseThrow().isActive();
    }

    public KeyRequest with(Call other) {
        return new KeyRequest(other, entry, caller, begin, transaction, owner, mayClaim, isRetaking, askedAt);
    }

    public KeyRequest withoutClaim() {
        return new KeyRequest(call, entry, caller, begin, transaction, owner, false, isRetaking, askedAt);
    }

    public KeyRequest askedAgainAt(long time) {
        return new KeyRequest(call, entry, caller, begin, transaction, owner, mayClaim, isRetaking, time);
    }

    /** Returns a further try, whose new owner keeps the store from mistaking it for a repetition of an earlier one. */
    public KeyRequest again() {
        return new KeyRequest(
                call, entry, caller, begin, transaction, call.freshOwner(), mayClaim, isRetaking, askedAt);
    }

    /** Reuses the owner of an earlier attempt, for which the key stays locked until the transaction ends. */
    KeyRequest retakingFrom(Attempt earlier) {
        return new KeyRequest(
                call, entry, caller, begin, transaction, earlier.hold().owner(), mayClaim, true, askedAt);
    }
}
