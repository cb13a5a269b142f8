// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Extension points. An application implements {@link io.idempotent.spi.Reconciler}, {@link io.idempotent.spi.TenantResolver},
 * {@link io.idempotent.spi.PrincipalResolver}, {@link io.idempotent.spi.ResultCodec} or {@link io.idempotent.spi.IdempotencyStore}
 * as a CDI bean, and injects {@link io.idempotent.spi.Monitoring}. The types that are deprecated as "not for applications" only connect the
 * library's two jars.
 *
 * <p>This package depends only on {@code io.idempotent} and the Java platform, not on Jakarta EE, Redisson or JDBC.
 */
@NullMarked
package io.idempotent.spi;

import org.jspecify.annotations.NullMarked;
