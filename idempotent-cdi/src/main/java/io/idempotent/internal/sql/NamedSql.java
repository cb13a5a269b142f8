// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A statement whose named parameters are replaced by JDBC's question marks.
 *
 * @param text the statement for JDBC
 * @param names the name of each question mark
 * @param offsets the index of each question mark in the text
 */
public record NamedSql(String text, List<String> names, List<Integer> offsets) {
    /** A colon within quotes, for example in a schema's name, begins no parameter. */
    private static final Pattern QUOTED_OR_PARAMETER = Pattern.compile("(['\"`]).*?\\1|:([a-z_]+)");

    static NamedSql parse(String sql) {
        StringBuilder text = new StringBuilder();
        List<String> names = new ArrayList<>();
        List<Integer> offsets = new ArrayList<>();
        Matcher found = QUOTED_OR_PARAMETER.matcher(sql);
        while (found.find()) {
            if (found.group(2) != null) {
                names.add(found.group(2));
                found.appendReplacement(text, "?");
                offsets.add(text.length() - 1);
            }
        }
        return new NamedSql(found.appendTail(text).toString(), List.copyOf(names), List.copyOf(offsets));
    }

    /** The text with one question mark for each element of a list. No list may be empty. */
    String textFor(Parameters parameters) {
        if (!parameters.hasList()) {
            return text;
        }
        String expanded = text;
        for (int i = names.size() - 1; i >= 0; i--) {
            if (parameters.find(names.get(i)) instanceof List<?> list) {
                expanded = new StringBuilder(expanded)
                        .insert(offsets.get(i), "?, ".repeat(list.size() - 1))
                        .toString();
            }
        }
        return expanded;
    }

    /** The text of an {@code INSERT … VALUES} with that many rows. Its row ends at its last parenthesis. */
    String textForRows(int rows) {
        int end = text.lastIndexOf(')') + 1;
        String row = text.substring(text.lastIndexOf("VALUES") + "VALUES".length(), end);
        return text.substring(0, end) + ("," + row).repeat(rows - 1) + text.substring(end);
    }
}
