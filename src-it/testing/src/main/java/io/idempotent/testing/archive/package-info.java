// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** Packs the applications that the server tests and the benchmark deploy. */
@NullMarked
package io.idempotent.testing.archive;

import org.jspecify.annotations.NullMarked;
