// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Turns keys and results into the bytes that a store holds.
 *
 * <p>{@code key} turns arguments into a digest and a fingerprint. {@code outcome} writes and reads what a retry gets,
 * and {@code result} serializes the method's result within an outcome.
 */
@NullMarked
package io.idempotent.internal.value;

import org.jspecify.annotations.NullMarked;
