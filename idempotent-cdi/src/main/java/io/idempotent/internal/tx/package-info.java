// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Connects the library to the container's transactions. Only this package and the SQL store use
 * {@code jakarta.transaction}.
 *
 * <p>{@code ServerTransactions} finds the calling thread's transaction, and {@code JtaTransaction} lets an attempt
 * observe its end. {@code OwnTransactions} begins and suspends transactions through the {@code @Transactional} methods
 * of {@code ContainerTransactions}. It wraps those calls in {@code CallingComponent}, which applies the workarounds of
 * {@code PayaraComponents} on the servers that need them.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.tx;

import org.jspecify.annotations.NullMarked;
