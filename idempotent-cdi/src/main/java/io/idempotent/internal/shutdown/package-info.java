// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Waits for running calls and their HTTP requests while the application stops. {@code IdempotencyRuntime} calls
 * {@link GracefulShutdown} at each stage of the server's shutdown.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.shutdown;

import org.jspecify.annotations.NullMarked;
