// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Has the workarounds for Payara and GlassFish.
 */
@NullMarked
package io.idempotent.internal.server.payara;

import org.jspecify.annotations.NullMarked;
