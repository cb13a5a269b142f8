// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.operator;

import java.util.Map;
import java.util.function.Supplier;

/**
 * Describes a gauge or counter independently of any metrics library. Its values are read whenever metrics are exported.
 *
 * @param unit the unit as OpenTelemetry writes it; empty if there is none
 * @param series returns the current value for each combination of attributes, and never waits for a store
 */
public record Instrument(
        String name, Kind kind, String unit, String description, Supplier<Map<Map<String, String>, Number>> series) {

    /** Returns the current value of one series, or 0 if that series has just ended. */
    double read(Map<String, String> attributes) {
        return series.get().getOrDefault(attributes, 0).doubleValue();
    }

    /**
     * The type of a metric. There are two kinds of gauge, because OpenTelemetry exports whole numbers and fractions
     * differently.
     */
    public enum Kind {
        LONG_GAUGE,
        DOUBLE_GAUGE,
        COUNTER
    }
}
