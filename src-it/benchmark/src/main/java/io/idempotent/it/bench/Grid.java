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

/** A table that is filled as values are measured. The values of one cell are joined by slashes. */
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

    void add(String row, String column, String value) {
        columns.add(column);
        rows.computeIfAbsent(row, any -> new LinkedHashMap<>())
                .merge(column, value, (before, next) -> before + " / " + next);
    }

    /** Adds the table to the report, but to no page. */
    void report(Report report, String title) {
        report.table(title, head(), body());
    }

    void publish(Report report, String title) {
        publish(report, Page.MANUAL, title);
    }

    void publish(Report report, Page page, String title) {
        if (!rows.isEmpty()) {
            report.publishedTable(page, title, head(), body());
        }
    }

    private List<String> head() {
        return Stream.concat(Stream.of(""), columns.stream()).toList();
    }

    private List<List<String>> body() {
        return rows.keySet().stream().map(this::cells).toList();
    }

    private List<String> cells(String row) {
        return Stream.concat(
                        Stream.of(row),
                        columns.stream().map(column -> rows.get(row).getOrDefault(column, "–")))
                .toList();
    }
}
