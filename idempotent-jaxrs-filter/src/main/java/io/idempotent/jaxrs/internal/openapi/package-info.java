// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Matches idempotent resource methods with the paths of an OpenAPI document.
 *
 * <p>{@code DocumentedMethod} finds those methods in a resource class, so that their key header can be added to the
 * document.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.jaxrs.internal.openapi;

import org.jspecify.annotations.NullMarked;
