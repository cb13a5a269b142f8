// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import io.idempotent.internal.server.payara.GlassFish;
import io.idempotent.internal.support.settings.ServerLookup;

/**
 * Estimates how many request threads the library may block. No standard API reports the size of a server's thread pool,
 * so this class relies on the defaults: 5 on GlassFish, 16 per processor on WildFly, and at least 200 on Payara and
 * Quarkus. Open Liberty adds threads on demand, and Helidon has only virtual ones.
 *
 * <p>Products: GlassFish 8.0, WildFly 39, Payara 7.2026, Quarkus 3.33. Test: {@code ServerGuaranteeIT}.
 */
public final class RequestThreads {
    private RequestThreads() {}

    /**
     * Returns how many request threads may be blocked by duplicates that wait for a running call. The limit leaves at
     * least half of the server's request threads for other requests.
     */
    public static int maxWaiting(ServerLookup server) {
        return GlassFish.isGlassFishItself(server)
                ? 2
                : Math.min(64, 8 * Runtime.getRuntime().availableProcessors());
    }
}
