// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Adapts the SQL store to Oracle, SQL Server, Db2, Derby and HSQLDB. {@code PortableDialect} serves each of them with a
 * description from {@code Vendors}.
 */
@NullMarked
package io.idempotent.internal.store.sql.portable;

import org.jspecify.annotations.NullMarked;
