// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Logs the numbered warnings of the HTTP module. Its only class, {@code Warnings}, applies
 * {@code idempotent.suppress-checks}.
 */
@NullMarked
package io.idempotent.jaxrs.internal.log;

import org.jspecify.annotations.NullMarked;
