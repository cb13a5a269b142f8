// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operator;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import io.idempotent.spi.Monitoring;

/**
 * The {@link Monitoring} of an application in which the library has not started yet. It delegates to the current
 * monitoring, because the library can still start when a builder names a datasource.
 */
public record LateMonitoring(Supplier<Monitoring> current) implements Monitoring {
    @Override
    public Map<String, State> stores() {
        return current.get().stores();
    }

    @Override
    public List<InDoubt> inDoubt() {
        return current.get().inDoubt();
    }

    @Override
    public List<Minute> lastHour() {
        return current.get().lastHour();
    }

    @Override
    public List<Deployed> operations() {
        return current.get().operations();
    }
}
