// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** Small web applications with a database of their own, which Flyway migrates. */
@NullMarked
package io.idempotent.it.archive.shop;

import org.jspecify.annotations.NullMarked;
