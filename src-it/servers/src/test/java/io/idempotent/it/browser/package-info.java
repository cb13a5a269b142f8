// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** Pages in a real browser. */
@NullMarked
package io.idempotent.it.browser;

import org.jspecify.annotations.NullMarked;
