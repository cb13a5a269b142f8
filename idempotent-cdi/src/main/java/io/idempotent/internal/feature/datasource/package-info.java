// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Opens the application's databases, and decides which of their problems fail the deployment.
 *
 * <p>{@code Datasources} has a {@code Datasource} for {@code idempotent.datasource} and for each name that an operation
 * declares. {@code DatasourceStatus} and {@code DatasourceRecords} present them together to operators.
 *
 * <p>Each datasource has its {@code Databases}, of which there are two implementations. {@code OneDatabase} opens its only database after the application's own
 * migrations have run. {@code DatabasePerTenant} opens one database for each tenant, and uses a {@code CachedLookup}
 * because background threads cannot resolve JNDI names. When the tables have passed their checks, both ask the
 * {@code DatabaseFactory} for an {@code OpenDatabase}, which has the store, the reconciliation and the purge of that
 * database.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.feature.datasource;

import org.jspecify.annotations.NullMarked;
