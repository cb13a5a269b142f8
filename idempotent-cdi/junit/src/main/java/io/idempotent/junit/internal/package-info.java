// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** The parts of {@link io.idempotent.junit.IdempotentTest}. They are not API. */
@NullMarked
package io.idempotent.junit.internal;

import org.jspecify.annotations.NullMarked;
