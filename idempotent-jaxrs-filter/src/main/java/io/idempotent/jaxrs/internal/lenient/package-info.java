// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Guesses whether a resource method sets state that JAX-RS providers need to write its response. This is the analysis
 * of release 1.0.0, which serves applications without {@code idempotent.http.strict-replay}. Do not add new patterns to
 * it.
 *
 * <p>{@code MethodAnalysis} is the entry point. {@code SharedState} finds in class files which state the method and
 * each provider use, and {@code Shaping} holds the combined result. {@code StateSnapshot} compares the values of that
 * state before and after the method runs.
 */
@NullMarked
package io.idempotent.jaxrs.internal.lenient;

import org.jspecify.annotations.NullMarked;
