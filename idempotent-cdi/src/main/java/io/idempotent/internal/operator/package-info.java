// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Provides metrics, traces, health checks, the activity log and the data of the console. A class that needs an optional
 * library is loaded only if that library is present.
 *
 * <p>Each metric is an {@code Instrument}, which {@code Telemetry}, {@code MicrometerMetrics} and
 * {@code MicroProfileMetrics} publish. {@code NodeMonitoring} implements the public {@code Monitoring} interface from
 * the events of calls and a {@code StoreStatus}, and {@code StoresHealth} turns that state into a readiness check.
 * {@code ConsoleData} reads the {@code OperatorRecords} of a database.
 */
@NullMarked
package io.idempotent.internal.operator;

import org.jspecify.annotations.NullMarked;
