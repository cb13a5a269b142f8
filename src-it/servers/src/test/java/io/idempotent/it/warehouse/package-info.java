// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** Sends seeded random traffic to one application with all features, and checks its responses against its tables. */
@NullMarked
package io.idempotent.it.warehouse;

import org.jspecify.annotations.NullMarked;
