// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Adapts the SQL store to MariaDB and MySQL, whose dialects share {@code InnoDbDialect}.
 */
@NullMarked
package io.idempotent.internal.store.sql.innodb;

import org.jspecify.annotations.NullMarked;
