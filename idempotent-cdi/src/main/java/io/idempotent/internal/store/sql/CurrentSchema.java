// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.sql.Connection;
import java.sql.SQLException;

import org.jspecify.annotations.Nullable;

/** Reads the name of a connection's schema. */
public final class CurrentSchema {
    private CurrentSchema() {}

    /** Returns the name without the blanks with which some drivers pad it, or null if the database has no schemas. */
    public static @Nullable String of(Connection connection) throws SQLException {
        String name = connection.getSchema();
        return name == null ? null : name.stripTrailing();
    }
}
