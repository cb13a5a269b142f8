// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.util.Map;

import io.idempotent.internal.cdi.runtime.CarriedCaller;
import org.eclipse.microprofile.context.spi.ThreadContextProvider;
import org.eclipse.microprofile.context.spi.ThreadContextSnapshot;

/**
 * Lets MicroProfile Context Propagation carry a request's caller to the tasks that outlive the request's scope. Only the
 * service loader of that API loads this class, so the API stays optional.
 */
public final class MicroProfileCallerProvider implements ThreadContextProvider {
    /** Creates the provider. Only the server calls this constructor. */
    public MicroProfileCallerProvider() {}

    @Override
    public String getThreadContextType() {
        return TaskCallers.CONTEXT_TYPE;
    }

    @Override
    public ThreadContextSnapshot currentContext(Map<String, String> properties) {
        return snapshot(TaskCallers.ofStep());
    }

    @Override
    public ThreadContextSnapshot clearedContext(Map<String, String> properties) {
        return snapshot(CarriedCaller.NONE);
    }

    private static ThreadContextSnapshot snapshot(CarriedCaller caller) {
        return () -> caller.apply()::run;
    }
}
