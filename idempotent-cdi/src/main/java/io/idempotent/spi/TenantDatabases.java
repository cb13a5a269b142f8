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
