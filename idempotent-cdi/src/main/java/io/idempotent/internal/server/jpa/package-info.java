// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Has the workarounds for Hibernate, EclipseLink and their persistence units.
 */
@NullMarked
package io.idempotent.internal.server.jpa;

import org.jspecify.annotations.NullMarked;
