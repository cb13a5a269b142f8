// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Describes idempotent operations and their calls.
 *
 * <p>A {@code Definition} is what the application declares, with its configuration applied. An {@code Operation} is a
 * definition with its store, its result format and its {@code TransactionRules}, and is resolved once. A {@code Call}
 * is an operation with one key, and builds the reservation and the completion that the store receives. The other
 * classes each decide one thing: {@code AsyncCommit} decides whether
 * reservations wait for the disk, and {@code TimeoutClassifier} whether work may still be running after an exception.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.protocol.operation;

import org.jspecify.annotations.NullMarked;
