// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Issues and verifies one-time tokens, which are idempotency keys that the server generates and signs.
 *
 * <p>{@code Tokens} is the entry point, and holds the signing secrets. {@code TokenFormat} writes, parses and signs a
 * token, and {@code TokenRate} limits how many tokens a caller gets.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.jaxrs.internal.token;

import org.jspecify.annotations.NullMarked;
