// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Tells who has sent a request. The other packages of this jar ask {@code Sender} instead of reading a
 * {@code SecurityContext}. The exception is the package {@code platform}, whose {@code IdentityContext} wraps one.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.jaxrs.internal.caller;

import org.jspecify.annotations.NullMarked;
