// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Starts the library, wires its parts together, and shuts it down.
 *
 * <p>{@code LazyLibrary} starts the library once, and {@code LibraryStarter} checks the deployment and creates the
 * {@code Stores}, {@code Operations} and {@code Drivers}. {@code Library} holds those components.
 * {@code CallFactory} creates each {@code Call} that a driver runs.
 * {@code GracefulShutdown} waits for running calls and their HTTP requests while the application stops.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.cdi.runtime;

import org.jspecify.annotations.NullMarked;
