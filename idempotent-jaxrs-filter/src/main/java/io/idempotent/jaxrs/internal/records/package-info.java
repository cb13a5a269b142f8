// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Supports the HTTP endpoints with which operators inspect and resolve idempotency records.
 *
 * <p>{@code Operators} checks the caller's role, {@code RecordsJson} converts records, jobs and monitoring data to
 * JSON, {@code SearchJson} converts the result of a search, and {@code DecisionJson} what an operator sees before a
 * decision. {@code RequestJson} reads requests, and {@code ConsolePage} serves the web page.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.jaxrs.internal.records;

import org.jspecify.annotations.NullMarked;
