// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** Adds the library to applications that have their own providers and beans. */
@NullMarked
package io.idempotent.it.existing;

import org.jspecify.annotations.NullMarked;
