// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * A generated test of correct programs that hide nothing, which runs in the tests of the HTTP module and in real servers.
 * {@code Purchases} returns each {@code ResponseKind} behind each of the {@code OrdinaryFilters}, and {@code OrdinaryCases}
 * checks that every retry gets the first response.
 */
@NullMarked
package io.idempotent.it.ordinary;

import org.jspecify.annotations.NullMarked;
