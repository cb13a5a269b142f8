// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Turns rejections into HTTP responses. {@code ProblemDocument} builds the RFC 9457 document, {@code Rejections} lets
 * the application's {@code RejectionRenderer} change it, and {@code ProblemPages} serves the pages to which the
 * documents' {@code type} URLs point.
 *
 * <p>This package is internal and may change in any release.
 */
@NullMarked
package io.idempotent.jaxrs.internal.problem;

import org.jspecify.annotations.NullMarked;
