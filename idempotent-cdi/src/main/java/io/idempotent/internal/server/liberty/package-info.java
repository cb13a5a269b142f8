// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Has the workarounds for Open Liberty.
 */
@NullMarked
package io.idempotent.internal.server.liberty;

import org.jspecify.annotations.NullMarked;
