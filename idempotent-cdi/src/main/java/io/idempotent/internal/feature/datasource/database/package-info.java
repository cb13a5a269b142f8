// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Manages the lifecycle of a database, whether it is the application's only one or a tenant's.
 *
 * <p>A {@code LazyDatabase} opens its database on first use, and tries again after a failure. The result is an
 * {@code OpenDatabase}, which has the stores and services of that database. Operations hold a {@code DeferredStore},
 * which exists before the database is open and opens it when a call arrives.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.feature.datasource.database;

import org.jspecify.annotations.NullMarked;
