// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Checks at deployment that the application's idempotent methods will work, and fails the deployment or warns if they
 * will not.
 *
 * <p>{@code DeploymentChecks} is the CDI extension that collects the bean classes. {@code BeanClassCheck} finds the
 * idempotent methods of each class, and describes each as a {@code BeanMethod}. {@code MethodCheck} and
 * {@code DefinitionCheck} check a method against the {@code DeploymentContext}, and {@code ClassChecks} checks a class
 * as a whole. {@code IdempotentClasses} carries the class names to the running application. There,
 * {@code InterceptionCheck} compares the {@code ArchiveIndex} with the container's {@code Components} to find annotated
 * classes that are not intercepted. {@code ArchiveScan} makes that index.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.check;

import org.jspecify.annotations.NullMarked;
