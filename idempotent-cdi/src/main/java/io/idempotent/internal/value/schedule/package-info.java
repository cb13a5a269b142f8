// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Describes when a job is due, as its record stores it. A {@code Period} is what the job declares, and a
 * {@code Schedule} is what its timer reports.
 */
@NullMarked
package io.idempotent.internal.value.schedule;

import org.jspecify.annotations.NullMarked;
