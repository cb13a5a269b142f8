// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Implements the outbox. {@code OutboxRuntime} starts and stops it with the library. {@code OutboxTable} stores a
 * message, the {@code Relay} lets db-scheduler pick it, and {@code Handlers} passes it to the application.
 */
@NullMarked
package io.idempotent.outbox.internal;

import org.jspecify.annotations.NullMarked;
