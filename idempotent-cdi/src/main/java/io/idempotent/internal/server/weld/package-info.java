// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Has the workarounds for Weld.
 */
@NullMarked
package io.idempotent.internal.server.weld;

import org.jspecify.annotations.NullMarked;
