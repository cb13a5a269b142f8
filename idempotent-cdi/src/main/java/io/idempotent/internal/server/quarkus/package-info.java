// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Has the workarounds for Quarkus, Mutiny and Vert.x.
 */
@NullMarked
package io.idempotent.internal.server.quarkus;

import org.jspecify.annotations.NullMarked;
