// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.idempotent.internal.protocol.store.KeyText;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.value.key.KeyLayout;

/**
 * The SQL condition for the rows whose key may have a certain part: its text has that part between two separators, or
 * is its hash. So a search for order 7 does not fetch every key with that digit. The part is only ever bound as a
 * parameter.
 */
final class KeyCondition {
    private final SqlDatabase database;
    private final List<String> patterns = new ArrayList<>();
    private final String sql;

    KeyCondition(SqlDatabase database, String part, List<KeyLayout> layouts) {
        this.database = database;
        Stream<String> afterSeparator =
                layouts.stream().flatMap(KeyLayout::textsBefore).flatMap(before -> toPatterns("%", before + part, "%"));
        Stream<String> beforeSeparator =
                layouts.stream().flatMap(KeyLayout::textsAfter).flatMap(after -> toPatterns("%", part + after, "%"));
        // The first condition follows from the others, but it rules most rows out with one comparison.
        String hasPart = String.join(
                " AND ",
                matchAny(toPatterns("%", part, "%")),
                matchAny(Stream.concat(toPatterns("", part, "%"), afterSeparator)),
                matchAny(Stream.concat(toPatterns("%", part, ""), beforeSeparator)));
        this.sql = "((" + hasPart + ") OR " + matchAny(Stream.of(KeyText.hashed(part))) + ")";
    }

    String sql() {
        return sql;
    }

    Parameters parameters() {
        Parameters all = Parameters.NONE;
        for (int index = 0; index < patterns.size(); index++) {
            all = all.and(Parameters.numbered("pattern", index), patterns.get(index));
        }
        return all;
    }

    /** A bracket becomes a wildcard, because some databases need it escaped, and others reject that escape. */
    private Stream<String> toPatterns(String prefix, String text, String suffix) {
        return database.spellings(text).stream()
                .map(stored -> prefix + stored.replaceAll("[!%_]", "!$0").replace('[', '_') + suffix);
    }

    private String matchAny(Stream<String> alternatives) {
        List<String> conditions = new ArrayList<>();
        for (String pattern : alternatives.distinct().toList()) {
            // An ESCAPE clause can cost time for each row. Without one, some databases take a backslash as the escape.
            String escape = pattern.contains("!") || pattern.contains("\\") ? " ESCAPE '!'" : "";
            conditions.add("r.key_text LIKE :" + Parameters.numbered("pattern", patterns.size()) + escape);
            patterns.add(pattern);
        }
        return "(" + String.join(" OR ", conditions) + ")";
    }
}
