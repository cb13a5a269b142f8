// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.client;

import java.util.Map;

import org.eclipse.microprofile.context.spi.ThreadContextProvider;
import org.eclipse.microprofile.context.spi.ThreadContextSnapshot;

/**
 * Lets MicroProfile Context Propagation carry the {@link CurrentKey} to other threads. Only the service loader of that
 * API loads this class, so the API stays optional.
 */
public final class KeyContextProvider implements ThreadContextProvider {
    @Override
    public String getThreadContextType() {
        return "Idempotency-Key";
    }

    @Override
    public ThreadContextSnapshot currentContext(Map<String, String> properties) {
        return snapshot(CurrentKey.snapshot());
    }

    @Override
    public ThreadContextSnapshot clearedContext(Map<String, String> properties) {
        return snapshot(CurrentKey.NONE);
    }

    private static ThreadContextSnapshot snapshot(CurrentKey.Snapshot key) {
        return () -> key.apply()::run;
    }
}
