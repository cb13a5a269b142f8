// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Idempotency for JAX-RS resources: the {@code Idempotency-Key} header, one-time tokens and the replay of responses.
 *
 * <p>{@link IdempotencyFeature} registers the library's filters for each idempotent resource method. They read the key,
 * and let the method run, replay its stored response or reject the request. {@link IdempotencyExceptionMapper} turns
 * rejections into problem documents. Applications adjust this with {@link RequestComparison}, {@link ReplayAuthorizer},
 * {@link RepeatableProvider} and {@link RejectionRenderer}. {@link TokenResource} issues tokens,
 * {@link RecordsResource} serves operators, {@link BrowserClientResource} serves the browser client, and
 * {@link OutgoingKey} sends keys with the application's own requests.
 *
 * <p>This package depends on {@code io.idempotent} and {@code io.idempotent.spi}. It also uses internal classes of the
 * core jar, mainly those in {@code io.idempotent.internal.bridge}, so both jars must have the same version.
 */
@NullMarked
package io.idempotent.jaxrs;

import org.jspecify.annotations.NullMarked;
