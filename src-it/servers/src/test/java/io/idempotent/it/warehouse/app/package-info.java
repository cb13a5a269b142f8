// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** A warehouse that uses the recipes of the manual together. Each request adds one to the totals of its articles. */
@NullMarked
package io.idempotent.it.warehouse.app;

import org.jspecify.annotations.NullMarked;
