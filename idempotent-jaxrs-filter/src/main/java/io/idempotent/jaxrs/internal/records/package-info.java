// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Supports the HTTP endpoints with which operators inspect and resolve idempotency records.
 *
 * <p>{@code Operators} checks the caller's role, {@code RecordsJson} converts records, jobs and monitoring data to
 * JSON, {@code SearchJson} converts the result of a search, and {@code ConsolePage} serves the web page that shows them.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.jaxrs.internal.records;

import org.jspecify.annotations.NullMarked;
