// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.util.Optional;

import io.idempotent.internal.sql.SqlDatabase;
import io.idempotent.spi.IdempotencyStore;

/**
 * Gives the test kit access to the stores of a running application.
 *
 * @param database the database of the current tenant
 * @param volatileStore Redis, memory, or the application's own store
 */
public record DeployedStores(Optional<SqlDatabase> database, Optional<IdempotencyStore> volatileStore) {
    /** Returns the stores of an application, and opens its database if no call has done so. */
    public static DeployedStores of(IdempotencyRuntime runtime) {
        Stores stores = runtime.started().stores();
        return new DeployedStores(
                stores.databases().map(all -> all.current().sql().database()), stores.volatileStore());
    }
}
