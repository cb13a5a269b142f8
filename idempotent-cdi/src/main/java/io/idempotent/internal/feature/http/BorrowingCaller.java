// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.http;

import java.util.Optional;
import java.util.function.Supplier;

import io.idempotent.IdempotencyException;
import io.idempotent.internal.bridge.ResponseLimit;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.operation.CallerIdentity;
import io.idempotent.internal.value.outcome.CallerTag;

/**
 * The caller in a request without a user, such as a webhook that finishes a customer's call. That request may
 * <em>borrow</em> another caller's result from a bean: its code gets the result, and its client gets only a status.
 *
 * <p>An idempotent call that is running meanwhile can pass the borrowed result on as its own. So its outcome belongs to
 * no caller, and a retry must borrow that outcome, too.
 */
public final class BorrowingCaller implements CallerIdentity {
    private final Call call;
    private final CallerIdentity own;
    private final ResponseLimit response;
    private final int usesBeforeCall;

    /** Wraps the identity that the call has as long as its request borrows nothing. */
    public BorrowingCaller(Call call, CallerIdentity own, ResponseLimit response) {
        this.call = call;
        this.own = own;
        this.response = response;
        this.usesBeforeCall = response.uses();
    }

    @Override
    public Optional<CallerTag> storedTag() {
        return response.uses() == usesBeforeCall
                ? own.storedTag()
                : Optional.of(CallerTag.of(call.digest(), "borrowed", Optional.empty()));
    }

    @Override
    public Relation relationTo(CallerTag first) {
        return own.relationTo(first);
    }

    /** The outcome of a resource method cannot be borrowed, because it is the response. */
    @Override
    public void withhold(Supplier<IdempotencyException> rejection) {
        if (call.operation().outcomes().mayReachClient() || !response.limitToStatus(rejection)) {
            throw rejection.get();
        }
    }
}
