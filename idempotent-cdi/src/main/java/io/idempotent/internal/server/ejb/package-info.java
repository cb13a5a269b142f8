// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Has the workarounds for EJB containers.
 */
@NullMarked
package io.idempotent.internal.server.ejb;

import org.jspecify.annotations.NullMarked;
