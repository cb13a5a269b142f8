// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Gives outgoing requests the key of an {@code OutgoingKey}.
 *
 * <p>Each call of {@code OutgoingKey.during} opens a {@link KeyScope}, and puts it into the thread's
 * {@link CurrentKey}. {@code OutgoingKey.executor} and {@link KeyContextProvider} carry the key to other threads, and
 * {@link StageBoundary} prevents the key from leaking into stages that are chained to the call's future.
 * {@code OutgoingKeyFilter} asks {@link CurrentKey} for each request's key, and {@link MissingKeyCheck} reports a
 * request that has none.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.jaxrs.internal.client;

import org.jspecify.annotations.NullMarked;
