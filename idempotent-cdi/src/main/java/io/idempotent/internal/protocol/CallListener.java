// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

import io.idempotent.IdempotencyException;
import io.idempotent.internal.protocol.operation.Call;
import org.jspecify.annotations.Nullable;

/**
 * Lets the test kit watch calls, and fail their commits. Only the kit implements and sets a listener. An interceptor in
 * the kit could not do that job, because it would see neither builders nor the requests that the filter rejects.
 */
public interface CallListener {
    CallListener NONE = new CallListener() {};

    /** Is called before the store is asked for the call's key. */
    default void onArrival(Call call) {}

    /** Is called if the call neither runs nor is replayed. */
    default void onRejection(Call call, IdempotencyException rejection) {}

    /** Returns what runs in the place of a synchronous method. */
    default Callable<? extends @Nullable Object> wrapMethod(
            Call call, Supplier<Optional<Transaction>> transactions, Callable<? extends @Nullable Object> method) {
        return method;
    }
}
