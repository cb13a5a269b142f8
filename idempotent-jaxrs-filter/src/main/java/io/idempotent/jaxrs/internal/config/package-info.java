// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Finds optional classes, and reads the one setting that this module also needs without the core jar.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.jaxrs.internal.config;

import org.jspecify.annotations.NullMarked;
