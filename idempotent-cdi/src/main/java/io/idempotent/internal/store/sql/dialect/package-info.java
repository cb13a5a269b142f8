// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Selects the dialect of a database by its JDBC product name. Each family of databases has a folder beside this one,
 * and no other package names a vendor.
 */
@NullMarked
package io.idempotent.internal.store.sql.dialect;

import org.jspecify.annotations.NullMarked;
