// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.io.Serializable;
import java.util.Map;

import jakarta.enterprise.concurrent.spi.ThreadContextProvider;
import jakarta.enterprise.concurrent.spi.ThreadContextRestorer;
import jakarta.enterprise.concurrent.spi.ThreadContextSnapshot;

import io.idempotent.internal.cdi.runtime.CarriedCaller;

/**
 * Lets the executors of Jakarta Concurrency carry a request's caller to their tasks. Only the service loader of that API
 * loads this class, so the API stays optional.
 */
public final class ConcurrencyCallerProvider implements ThreadContextProvider {
    private record Snapshot(CarriedCaller caller) implements ThreadContextSnapshot, Serializable {
        @Override
        public ThreadContextRestorer begin() {
            return caller.apply()::run;
        }
    }

    /** Creates the provider. Only the server calls this constructor. */
    public ConcurrencyCallerProvider() {}

    @Override
    public String getThreadContextType() {
        return TaskCallers.CONTEXT_TYPE;
    }

    @Override
    public ThreadContextSnapshot currentContext(Map<String, String> properties) {
        return new Snapshot(TaskCallers.ofTask());
    }

    @Override
    public ThreadContextSnapshot clearedContext(Map<String, String> properties) {
        return new Snapshot(CarriedCaller.NONE);
    }
}
