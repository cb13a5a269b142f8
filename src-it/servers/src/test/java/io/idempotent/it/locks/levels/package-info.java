// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** The application of {@code LockLevelsIT}. */
@NullMarked
package io.idempotent.it.locks.levels;

import org.jspecify.annotations.NullMarked;
