// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.platform;

import io.idempotent.internal.settings.ServerLookup;

/**
 * No standard reports how many request threads a server has, so this class knows the defaults: 5 on GlassFish, 16 per
 * processor on WildFly, and at least 200 on Payara and Quarkus. Open Liberty and Helidon add threads on demand.
 *
 * <p>Products: GlassFish 7.0, WildFly 39, Payara 6.2025 and 7.2026, Quarkus 3.33. Test: {@code ServerGuaranteeIT}.
 */
public final class RequestThreads {
    private RequestThreads() {}

    /** Returns how many threads may wait, so that at least half of them remain for other requests. */
    public static int spare(ServerLookup server) {
        return GlassFish.isGlassFishItself(server)
                ? 2
                : Math.min(64, 8 * Runtime.getRuntime().availableProcessors());
    }
}
