// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Implements the three states of a key: in progress, then succeeded, or released after a failure. This is plain Java,
 * without Jakarta, Redisson or JDBC.
 *
 * <p>{@code operation} describes what is called. {@code call} decides whether a call runs, and drives it.
 * {@code attempt} holds the key until the call's end is recorded, and {@code state} decides how it ends. {@code job}
 * adds periods, and {@code reconcile} resolves attempts in doubt. {@code protocol.store} says what the protocol asks of
 * a store beyond the SPI.
 *
 * <p>This group may use {@code value}, {@code bridge} and {@code support}.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.protocol;

import org.jspecify.annotations.NullMarked;
