// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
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
    private final Map<Page, String> publishedOfPart = new EnumMap<>(Page.class);
    private final Map<String, Map<Page, String>> publishedByPart = new LinkedHashMap<>();

    void table(String title, List<String> head, List<List<String>> rows) {
        tables.append(markdown(title, head, rows));
    }

    /** A table that the manual shows, too. */
    void publishedTable(String title, List<String> head, List<List<String>> rows) {
        publishedTable(Page.MANUAL, title, head, rows);
    }

    /** A table that a page shows, too. */
    void publishedTable(Page page, String title, List<String> head, List<List<String>> rows) {
        table(title, head, rows);
        publishedOfPart.merge(page, markdown(title, head, rows), String::concat);
    }

    /** Ends a part. The pages get its tables only if it is complete. */
    void endPart(String name, boolean isComplete) {
        if (isComplete) {
            publishedByPart.put(name, Map.copyOf(publishedOfPart));
        }
        publishedOfPart.clear();
    }

    void text(String paragraph) {
        tables.append('\n').append(paragraph).append('\n');
    }

    /** What the rivals of one ratio have cost. */
    void costs(String where, List<Meter> meters) {
        meters.forEach(meter -> System.out.println("    " + meter.costs()));
        text(where + ":" + meters.stream().map(meter -> "\n- " + meter.costs()).collect(Collectors.joining()));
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

    /** Replaces the figures of each complete part in the pages, where they stand between two comments. */
    void publish(Path docs, String about) throws IOException {
        replace(docs.resolve(Page.MANUAL.path()), "machine", "\n" + about + "\n");
        for (Map.Entry<String, Map<Page, String>> part : publishedByPart.entrySet()) {
            for (Map.Entry<Page, String> figures : part.getValue().entrySet()) {
                replace(docs.resolve(figures.getKey().path()), part.getKey(), figures.getValue());
            }
        }
    }

    private static void replace(Path file, String name, String figures) throws IOException {
        String page = Files.readString(file);
        String comment = BEGIN.formatted(name);
        if (!page.contains(comment)) {
            throw new IllegalStateException(file.getFileName() + " lacks " + comment);
        }
        int begin = page.indexOf(comment) + comment.length();
        Files.writeString(
                file, page.substring(0, begin) + "\n" + figures + "\n" + page.substring(page.indexOf(END, begin)));
    }
}
