// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Reads what the application declares, for the checks, the features and the wiring.
 *
 * <p>A {@code BeanMethod} is an annotated method, of which {@code DefinitionReader} makes a {@code Definition}. A check
 * compares both with the {@code DeploymentContext}, and writes what it finds to a {@code ProblemReport}.
 * {@code CdiLookup} finds the application's beans.
 */
@NullMarked
package io.idempotent.internal.declaration;

import org.jspecify.annotations.NullMarked;
