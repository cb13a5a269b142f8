// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names of the library's tables in statements. This is the only class that qualifies them with a schema.
 *
 * @param schema the schema of the tables, as the database spells it; empty if the names stay unqualified, so that each
 *     connection resolves them
 * @param quote the string with which the database quotes identifiers
 */
public record TableNames(Optional<String> schema, String quote) {
    public static final String RESERVATION = "idempotency_reservation";
    public static final String LEASE = "idempotency_lease";
    public static final String SERIES = "idempotency_series";

    public static final TableNames UNQUALIFIED = new TableNames(Optional.empty(), "");

    /** Matches the names of the library's tables, and of the clock function that some scripts create beside them. */
    private static final Pattern TABLE =
            Pattern.compile("\\b(?:idempotency_(?:reservation|lease|series)|idempotent_clock)\\b");

    public static TableNames in(String schema, String quote) {
        return new TableNames(Optional.of(schema), quote);
    }

    /** Returns the name of a table for use in a statement, qualified with the schema if one is known. */
    public String of(String table) {
        return schema.map(name -> quote + name + quote + "." + table).orElse(table);
    }

    /** Qualifies every table name in SQL text that has no placeholders, for example a schema script. */
    public String qualify(String sql) {
        return TABLE.matcher(sql).replaceAll(table -> Matcher.quoteReplacement(of(table.group())));
    }

    /** Returns the table names for the placeholders in statement templates. */
    Map<String, String> placeholders() {
        return Map.of("reservation", of(RESERVATION), "lease", of(LEASE), "series", of(SERIES));
    }
}
