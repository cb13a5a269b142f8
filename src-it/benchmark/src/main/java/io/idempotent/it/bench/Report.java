// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the tables of all parts. */
final class Report {
    private static final String BEGIN = "<!-- written by the benchmark: %s -->";
    private static final String END = "<!-- end -->";

    private final StringBuilder tables = new StringBuilder();
    private final StringBuilder publishedOfPart = new StringBuilder();
    private final Map<String, String> publishedByPart = new LinkedHashMap<>();

    void table(String title, List<String> head, List<List<String>> rows) {
        tables.append(markdown(title, head, rows));
    }

    /** A table that the manual shows, too. */
    void publishedTable(String title, List<String> head, List<List<String>> rows) {
        table(title, head, rows);
        publishedOfPart.append(markdown(title, head, rows));
    }

    /** Ends a part. The manual gets its tables only if it is complete. */
    void endPart(String name, boolean isComplete) {
        if (isComplete) {
            publishedByPart.put(name, publishedOfPart.toString());
        }
        publishedOfPart.setLength(0);
    }

    void text(String paragraph) {
        tables.append('\n').append(paragraph).append('\n');
    }

    /** What the rivals of one ratio have cost. */
    void costs(String where, Meter library, Meter rival) {
        System.out.println("    " + library.costs() + "\n    " + rival.costs());
        text(where + ":\n- " + library.costs() + "\n- " + rival.costs());
    }

    private static String markdown(String title, List<String> head, List<List<String>> rows) {
        return "\n### " + title + "\n\n"
                + Stream.concat(Stream.of(head, Collections.nCopies(head.size(), "---")), rows.stream())
                        .map(cells -> "| " + String.join(" | ", cells) + " |\n")
                        .collect(Collectors.joining());
    }

    void write(Path directory, String about) throws IOException {
        Files.writeString(directory.resolve("report.md"), "# Benchmark\n\n" + about + "\n" + tables);
    }

    /** Replaces the figures of each complete part in the manual, where they stand between two comments. */
    void publish(Path docs, String about) throws IOException {
        Path page = docs.resolve("operations/performance.md");
        String text = replace(Files.readString(page), "machine", "\n" + about + "\n");
        for (Map.Entry<String, String> part : publishedByPart.entrySet()) {
            text = replace(text, part.getKey(), part.getValue());
        }
        Files.writeString(page, text);
    }

    private static String replace(String page, String name, String figures) {
        String comment = BEGIN.formatted(name);
        if (!page.contains(comment)) {
            throw new IllegalStateException("performance.md lacks " + comment);
        }
        int begin = page.indexOf(comment) + comment.length();
        return page.substring(0, begin) + "\n" + figures + "\n" + page.substring(page.indexOf(END, begin));
    }
}
