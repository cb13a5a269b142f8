// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** The parts of {@link io.idempotent.testkit.CheckDatabase}. Not part of the API. */
@NullMarked
package io.idempotent.testkit.internal;

import org.jspecify.annotations.NullMarked;
