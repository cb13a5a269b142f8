// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** What the existing application adds together with the library. */
@NullMarked
package io.idempotent.it.scenarios.added;

import org.jspecify.annotations.NullMarked;
