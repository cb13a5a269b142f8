// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.util.Collection;
import java.util.concurrent.Callable;

/**
 * Lets the library reach each tenant's database, if the datasource routes to a separate database for each tenant.
 * Provide it as a CDI bean together with a {@link TenantResolver}; one class may be both. The library then creates and
 * checks its tables in each tenant's database, and renews leases, reconciles and purges there.
 *
 * <p>Both methods are called on threads of the library, several at once, with an active request context.
 *
 * <ul>
 *   <li>Startup needs no current tenant, because the library reaches each database through {@link #callAs}.
 *   <li>Look the pools up by their global JNDI names, because the library's threads may not know your
 *       {@code java:comp} names.
 *   <li>A new tenant needs no restart, because the library calls {@link #tenants()} at every scan for expired leases,
 *       by default every ten seconds. If your migrations must run first, list the tenant only afterwards, or set
 *       {@code idempotent.schema=validate}.
 *   <li>If a tenant's database is down, only that tenant's calls are rejected, with
 *       {@link io.idempotent.StoreUnavailableException} or 503.
 *   <li>Reconcilers run as the call's tenant. For a call without a tenant, they run as any tenant of its database.
 *   <li>Each scan borrows a connection from each tenant's pool. So a pool shrinks to zero only if its idle timeout is
 *       shorter than {@code idempotent.reconcile.interval}.
 * </ul>
 */
public interface TenantDatabases {

    /**
     * Lists the tenants. The library calls this for each round of background work, so tenants can be added and removed
     * at run time.
     *
     * @return the tenants' names, as the {@link TenantResolver} returns them
     * @throws Exception if the list is unavailable; the library continues with the tenants that it knows
     */
    Collection<String> tenants() throws Exception;

    /**
     * Runs a task on the calling thread as a tenant. While the task runs, the datasource must route to that tenant's
     * database, and the {@link TenantResolver} must return that tenant's name. Restore the thread's previous tenant
     * afterwards. Do not begin or suspend a transaction.
     *
     * @param tenant the tenant's name
     * @param task the task to run
     * @param <T> the type of the result
     * @return what the task returned
     * @throws Exception what the task threw
     */
    <T> T callAs(String tenant, Callable<T> task) throws Exception;
}
