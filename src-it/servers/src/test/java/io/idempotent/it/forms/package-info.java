// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** Tries the forms of the manual in a browser. */
@NullMarked
package io.idempotent.it.forms;

import org.jspecify.annotations.NullMarked;
