// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Checks that the library's two jars belong together. The code here must load with any release of the core jar, and
 * without that jar.
 *
 * <p>This package is internal and may change in any release.
 */
@NullMarked
package io.idempotent.jaxrs.internal.version;

import org.jspecify.annotations.NullMarked;
