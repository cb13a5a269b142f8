// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A table of the manual that is filled as values are measured. The values of one cell are joined by slashes. */
final class Grid {
    private final Set<String> columns = new LinkedHashSet<>();
    private final Map<String, Map<String, String>> rows = new LinkedHashMap<>();

    void add(String row, String column, Series ratio) {
        System.out.println("  " + column + ": " + row + ": " + ratio.text() + " in "
                + ratio.values().size() + " rounds");
        add(row, column, ratio.text());
    }

    void add(String row, String column, long count) {
        add(row, column, String.format(Locale.ROOT, "%,d", count));
    }

    private void add(String row, String column, String value) {
        columns.add(column);
        rows.computeIfAbsent(row, any -> new LinkedHashMap<>())
                .merge(column, value, (before, next) -> before + " / " + next);
    }

    void publish(Report report, String title) {
        if (!rows.isEmpty()) {
            report.publishedTable(
                    title,
                    Stream.concat(Stream.of(""), columns.stream()).toList(),
                    rows.keySet().stream().map(this::cells).toList());
        }
    }

    private List<String> cells(String row) {
        return Stream.concat(
                        Stream.of(row),
                        columns.stream().map(column -> rows.get(row).getOrDefault(column, "–")))
                .toList();
    }
}
