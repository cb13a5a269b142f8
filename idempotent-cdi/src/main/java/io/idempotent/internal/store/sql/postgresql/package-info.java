// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Adapts the SQL store to PostgreSQL.
 */
@NullMarked
package io.idempotent.internal.store.sql.postgresql;

import org.jspecify.annotations.NullMarked;
