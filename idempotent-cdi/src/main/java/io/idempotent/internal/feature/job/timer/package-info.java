// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Describes when a job is due. A {@link Period} is what the job declares, and a {@link Schedule} is what its timer
 * reports.
 *
 * <p>{@link Schedulers} reads the schedule through {@code EjbTimers} or {@code QuarkusTriggers}, and works without
 * either API. Like the workarounds in {@code platform}, these classes name their products, versions and tests.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.feature.job.timer;

import org.jspecify.annotations.NullMarked;
