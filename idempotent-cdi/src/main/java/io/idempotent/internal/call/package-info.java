// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Decides whether a call runs, and drives it. Knows no container, no Redis and no database.
 *
 * <p>Interceptors and filters hand each {@code Call} to a driver: {@code SyncDriver} for an ordinary method,
 * {@code AsyncDriver} for a method that returns a stage, {@code HttpDriver} for a key that comes with a request, and
 * {@code BatchDriver} for a batch. {@code Drivers} creates the drivers of one application. A driver first asks the
 * {@code Gate}, which acquires the key from the store, and then starts an {@code Attempt}, replays a stored outcome or
 * rejects the call. Duplicates that wait for the first call do so in {@code Waiters}. While the method runs, the driver
 * reports each event to the attempt. A request's filters do that through a {@code RequestAttempt}.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.call;

import org.jspecify.annotations.NullMarked;
