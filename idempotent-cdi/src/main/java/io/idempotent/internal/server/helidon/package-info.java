// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Has the workarounds for Helidon.
 */
@NullMarked
package io.idempotent.internal.server.helidon;

import org.jspecify.annotations.NullMarked;
