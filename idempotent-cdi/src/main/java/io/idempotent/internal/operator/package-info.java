// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Provides metrics, traces, health checks and the activity log for operators. A class that needs an optional library is
 * loaded only if that library is present.
 *
 * <p>{@code Metrics} and {@code JobMetrics} define each metric as an {@code Instrument}, and {@code Telemetry}, {@code MicrometerMetrics}
 * and {@code MicroProfileMetrics} publish them. {@code NodeMonitoring} implements the public {@code Monitoring} interface from the events of calls and
 * a {@code StoreStatus}. {@code StoresHealth} turns that state into a readiness check, and {@code ActivityLog} logs the
 * startup and each call.
 *
 * <p>This group may use {@code feature}, {@code protocol} and {@code support}.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.operator;

import org.jspecify.annotations.NullMarked;
