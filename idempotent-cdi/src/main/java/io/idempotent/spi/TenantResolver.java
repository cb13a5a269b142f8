// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.util.Optional;

/**
 * Identifies the tenant of the current call, for multi-tenancy. Use what the server has verified, never just what the
 * caller sent. An application provides the resolver as a CDI bean; without one there are no tenants. Calls without a
 * tenant have their own scope of keys. If the resolver throws an exception, the call fails.
 */
public interface TenantResolver {

    /**
     * Returns the tenant of the current call.
     *
     * @return the tenant's name, at most 100 characters; empty if the call has no tenant
     */
    Optional<String> tenant();
}
