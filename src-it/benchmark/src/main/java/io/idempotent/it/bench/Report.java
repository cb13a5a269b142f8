// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the tables of all parts. */
final class Report {
    private static final String BEGIN = "<!-- written by the benchmark -->";
    private static final String END = "<!-- end -->";

    private final StringBuilder tables = new StringBuilder();
    private final StringBuilder published = new StringBuilder();

    void table(String title, List<String> head, List<List<String>> rows) {
        tables.append(markdown(title, head, rows));
    }

    /** A table that the manual shows, too. */
    void publishedTable(String title, List<String> head, List<List<String>> rows) {
        table(title, head, rows);
        published.append(markdown(title, head, rows));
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

    /** Puts the figures into the page that tells them, between two comments. */
    void publish(Path docs, String about) throws IOException {
        Path page = docs.resolve("performance.md");
        String text = Files.readString(page);
        int begin = text.indexOf(BEGIN) + BEGIN.length();
        int end = text.indexOf(END);
        Files.writeString(page, text.substring(0, begin) + "\n" + about + "\n" + published + text.substring(end));
    }
}
