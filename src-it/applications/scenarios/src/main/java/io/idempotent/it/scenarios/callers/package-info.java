// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** The application in which each kind of caller makes each kind of idempotent call. */
@NullMarked
package io.idempotent.it.scenarios.callers;

import org.jspecify.annotations.NullMarked;
