// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * The objects that all drivers of one application share.
 *
 * @param transactions returns the transaction of the calling thread, if there is one
 * @param listener the test kit's listener, or {@link CallListener#NONE}
 */
public record DriverContext(
        Supplier<Optional<Transaction>> transactions,
        Gate gate,
        AttemptStack stack,
        OutcomeRecorder recorder,
        EventPublisher events,
        AtomicReference<CallListener> listener) {}
