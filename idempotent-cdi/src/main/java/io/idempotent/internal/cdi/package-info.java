// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Connects the library to CDI, and wires its parts together. This package may depend on CDI and on everything in this
 * jar. No other package of this jar may depend on it.
 *
 * <p>{@code Discovery} reports the application's beans to {@code IdempotencyRuntime}, and {@code Bootstrap} starts the
 * library with its {@code Stores} and {@code Operations}. A call of an idempotent method passes
 * {@code OutsideInterceptor}, {@code InsideInterceptor} and {@code MethodInterceptor}, which share an
 * {@code InvocationState}. Operations from a builder enter through {@code DefinedOperation} and {@code Batch}, and keys
 * from HTTP headers through {@code HttpBridge}. On each path, {@code CallFactory} creates the {@code Call} that a
 * driver of the package {@code call} runs.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.cdi;

import org.jspecify.annotations.NullMarked;
