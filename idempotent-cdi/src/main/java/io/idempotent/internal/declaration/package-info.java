// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Looks up the application's beans and JNDI resources, for the deployment checks and for the running library.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.declaration;

import org.jspecify.annotations.NullMarked;
