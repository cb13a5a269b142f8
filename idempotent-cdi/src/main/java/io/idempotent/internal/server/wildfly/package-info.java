// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Has the workarounds for WildFly.
 */
@NullMarked
package io.idempotent.internal.server.wildfly;

import org.jspecify.annotations.NullMarked;
