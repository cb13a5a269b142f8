// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit.internal;

import java.util.List;

/**
 * The application's EJBs that the test's container cannot run. {@code @IdempotentTest} adds a bean of this type, so that
 * {@code DeployedOperations} can read their operations from the annotations.
 *
 * @param classes the bean classes
 */
public record UndeployedEjbs(List<Class<?>> classes) {}
