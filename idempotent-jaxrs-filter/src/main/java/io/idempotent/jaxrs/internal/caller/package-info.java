// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Tells who has sent a request. {@code Sender} is the only class of this jar that reads a {@code SecurityContext}.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.jaxrs.internal.caller;

import org.jspecify.annotations.NullMarked;
