// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Connects the artifact to the build and to IDEs. Its jar has no {@code beans.xml} and no index, so Quarkus sees only the
 * classes that {@code OptionalBeans} names.
 */
@NullMarked
package io.idempotent.quarkus.internal;

import org.jspecify.annotations.NullMarked;
