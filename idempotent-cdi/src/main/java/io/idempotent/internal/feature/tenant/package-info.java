// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Supports one database per tenant: opens each database on demand, maintains all of them, and presents them to
 * operators as one.
 *
 * <p>{@code Tenants} holds a {@code TenantDatabase} for each tenant, and {@code TenantContext} switches a thread to a
 * tenant. {@code TenantMaintenance} runs reconciliation and the purge. {@code TenantOverview} queries all
 * databases for operators. Maintenance and queries both use {@code FanOut}, so that a
 * database that hangs does not block the others.
 *
 * <p>{@code TenantCheck} also serves tenants that share a database. It checks that a call runs under its key's tenant.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.feature.tenant;

import org.jspecify.annotations.NullMarked;
