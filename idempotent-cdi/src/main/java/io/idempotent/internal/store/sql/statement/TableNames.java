// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.statement;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.idempotent.internal.support.settings.TablePrefix;

/**
 * The names of the library's tables, indexes and constraints. This is the only class that adds the application's prefix
 * to them, and that qualifies them with a schema.
 *
 * @param prefix the text that precedes each default name
 * @param schema the schema of the tables, as the database spells it; empty if the names stay unqualified, so that each
 *     connection resolves them
 * @param quote the string with which the database quotes identifiers
 */
public record TableNames(TablePrefix prefix, Optional<String> schema, String quote) {
    /** The names without a prefix and without a schema, as the scripts have them. */
    public static final TableNames DEFAULT = with(TablePrefix.NONE);

    private static final String RESERVATION = "idempotency_reservation";

    /**
     * Matches the default names. Group 1 is a table, sequence or function, which belong to a schema. Group 2 is the end
     * of a name that the database has generated for a CHECK constraint. Indexes and other constraints have no group.
     */
    private static final Pattern NAME =
            Pattern.compile("\\b(?:(idempotency_(?:reservation|lease|series|lastval)|idempotent_clock)|" + RESERVATION
                    + "(_[a-z]+_check)|(?:ix|pk|uk)_idem(?:_\\w+)?)\\b");

    /** Returns unqualified names with the given prefix. */
    public static TableNames with(TablePrefix prefix) {
        return new TableNames(prefix, Optional.empty(), "");
    }

    /** Returns names with the same prefix that are qualified with the given schema. */
    public TableNames in(String otherSchema, String otherQuote) {
        return new TableNames(prefix, Optional.of(otherSchema), otherQuote);
    }

    /** Returns names with the same prefix and no schema. */
    public TableNames unqualified() {
        return with(prefix);
    }

    /** Returns the name of the table of records, with the prefix and without the schema. */
    public String reservation() {
        return prefixed(RESERVATION);
    }

    /** Returns the name of the table of renewed leases, with the prefix and without the schema. */
    public String lease() {
        return prefixed("idempotency_lease");
    }

    /** Returns the name of the table of document numbers, with the prefix and without the schema. */
    public String series() {
        return prefixed("idempotency_series");
    }

    /** Returns the name of the sequence that restores a caller's generated id, with the prefix and without the schema. */
    public String spareSequence() {
        return prefixed("idempotency_lastval");
    }

    /** Returns the names of all three tables, with the prefix and without the schema. */
    public List<String> tables() {
        return List.of(reservation(), lease(), series());
    }

    /** Adds the prefix to the default name of a table, index, constraint or function. */
    public String prefixed(String defaultName) {
        return prefix.text() + defaultName;
    }

    /** Qualifies the name of a table, for example {@link #reservation()}, with the schema if one is known. */
    public String of(String table) {
        return schema.map(name -> quote + name + quote + "." + table).orElse(table);
    }

    /** Replaces the default names with these names in SQL text that has no placeholders, for example a schema script. */
    public String render(String sql) {
        return NAME.matcher(sql).replaceAll(name -> Matcher.quoteReplacement(render(name)));
    }

    private String render(MatchResult name) {
        String generatedEnd = name.group(2);
        if (generatedEnd != null) {
            // If a generated name would be too long, the database shortens the part that is the table's name.
            int room = TablePrefix.LONGEST_NAME - generatedEnd.length();
            return reservation().substring(0, Math.min(reservation().length(), room)) + generatedEnd;
        }
        return name.group(1) != null ? of(prefixed(name.group())) : prefixed(name.group());
    }

    /** Returns the table names for the placeholders in statement templates. */
    public Map<String, String> placeholders() {
        return Map.of(
                "reservation",
                of(reservation()),
                "lease",
                of(lease()),
                "series",
                of(series()),
                "lastval",
                of(spareSequence()));
    }
}
