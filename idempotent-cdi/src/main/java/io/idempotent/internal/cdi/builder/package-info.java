// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Runs the operations that an application defines with an {@code OperationBuilder} instead of an annotation.
 * {@code OperationBuilders} creates a {@code DefinedOperation}, which runs single calls itself, and passes lists to a
 * {@code Batch}.
 */
@NullMarked
package io.idempotent.internal.cdi.builder;

import org.jspecify.annotations.NullMarked;
