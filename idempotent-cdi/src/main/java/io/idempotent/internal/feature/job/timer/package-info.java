// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Reads the schedule of a job's timer. {@code Schedulers} does so through {@code EjbTimers} or {@code QuarkusTriggers},
 * and works without either API. Like the workarounds in {@code server}, these classes name their products, versions and
 * tests.
 */
@NullMarked
package io.idempotent.internal.feature.job.timer;

import org.jspecify.annotations.NullMarked;
