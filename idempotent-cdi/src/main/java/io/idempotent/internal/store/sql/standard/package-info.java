// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Has what all dialects share. Each extends {@code StandardDialect}, whose default algorithms are {@code StandardClaim}
 * and {@code StandardRenewal}.
 */
@NullMarked
package io.idempotent.internal.store.sql.standard;

import org.jspecify.annotations.NullMarked;
