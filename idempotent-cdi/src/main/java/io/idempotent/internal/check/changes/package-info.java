// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Warns at startup if a change to the application hides stored records, so that retries would run again.
 *
 * <p>Each check compares the {@code DeployedOperation}s with what earlier deployments have left in the database.
 * {@link ChangedKeys} finds a changed key or store, {@link MovedOperations} a changed datasource,
 * {@link UndeployedOperations} an operation that was renamed or removed, and {@link TakenNames} one that belongs to
 * another application.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.check.changes;

import org.jspecify.annotations.NullMarked;
