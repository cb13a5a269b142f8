// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** A service that places each order once, with MongoDB as its only database. */
@NullMarked
package shop;

import org.jspecify.annotations.NullMarked;
