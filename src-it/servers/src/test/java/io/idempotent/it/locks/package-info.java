// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** Tests that the callers of a waiting lock take turns on real servers. */
@NullMarked
package io.idempotent.it.locks;

import org.jspecify.annotations.NullMarked;
