// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** Keeps a call from succeeding while an idempotent call within it is not done: {@code UndoneInnerCalls}. */
@NullMarked
package io.idempotent.internal.feature.nesting;

import org.jspecify.annotations.NullMarked;
