// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource;

/**
 * A bean of this type declares that {@code idempotent.datasource} replaces every datasource that an operation names.
 * {@code @IdempotentTest} adds such a bean, because its one database replaces all datasources of the application.
 */
public record SharedTestDatabase() {}
