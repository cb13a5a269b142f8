// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** An application without the library. */
@NullMarked
package io.idempotent.it.scenarios.existing;

import org.jspecify.annotations.NullMarked;
