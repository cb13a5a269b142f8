// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Adapts the SQL store to H2.
 */
@NullMarked
package io.idempotent.internal.store.sql.h2;

import org.jspecify.annotations.NullMarked;
