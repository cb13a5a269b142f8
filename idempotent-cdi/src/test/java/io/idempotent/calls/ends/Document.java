// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.ends;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** {@code docs/internals/transaction-ends.md}: what the tests find, and what they are compared with. */
final class Document {
    private static final Path PATH = path();
    private static final String HEAD = "| What happens | The caller gets | Row | Redis | The next delivery | Effects |";

    private Document() {}

    /** Module or repository: wherever the tests were started. */
    private static Path path() {
        Path here = Path.of("docs/internals/transaction-ends.md");
        return Files.isDirectory(Path.of("docs")) ? here : Path.of("..").resolve(here);
    }

    /** Returns the line that the document has for a cell. Its section is a table's heading, or is listed below that. */
    static String line(TransactionCase cell) {
        List<String> lines = lines();
        int section = Math.max(lines.indexOf("### " + cell.section()), lines.indexOf("- " + cell.section()));
        return lines.stream()
                .skip(section < 0 ? lines.size() : section)
                .filter(line -> line.startsWith("| " + cell.end().words + " |"))
                .findFirst()
                .orElse("no such line in " + PATH);
    }

    private static List<String> lines() {
        try {
            return Files.readAllLines(PATH);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Replaces the tables with what was found, and retains the text before them. Sections with equal rows share a table. */
    static void write(Map<TransactionCase, String> found) throws IOException {
        Map<String, List<String>> sectionsByRows = new LinkedHashMap<>();
        TransactionCase.all()
                .collect(Collectors.groupingBy(
                        TransactionCase::section,
                        LinkedHashMap::new,
                        Collectors.mapping(found::get, Collectors.joining("\n"))))
                .forEach((section, rows) -> sectionsByRows
                        .computeIfAbsent(rows, any -> new ArrayList<>())
                        .add(section));
        List<String> text = new ArrayList<>(
                lines().stream().takeWhile(line -> !line.startsWith("### ")).toList());
        sectionsByRows.forEach((rows, sections) -> {
            text.addAll(List.of("### " + sections.get(0), ""));
            if (sections.size() > 1) {
                text.addAll(List.of("The table also holds for:", ""));
                sections.stream().skip(1).forEach(section -> text.add("- " + section));
                text.add("");
            }
            text.addAll(List.of(HEAD, "|---|---|---|---|---|---|", rows, ""));
        });
        Files.writeString(PATH, String.join("\n", text));
    }
}
