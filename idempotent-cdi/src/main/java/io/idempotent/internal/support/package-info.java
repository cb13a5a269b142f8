// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Provides what all other groups use, and knows nothing of the protocol.
 *
 * <p>{@code settings} reads the settings and reports problems, {@code background} runs work beside the calls, and
 * {@code types} has the reflection.
 */
@NullMarked
package io.idempotent.internal.support;

import org.jspecify.annotations.NullMarked;
