// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import jakarta.json.JsonWriter;
import jakarta.json.stream.JsonGenerator;

/** What is found, as it is found: figures, tables and the points of the plot. */
final class Report {
    private static final String BEGIN = "<!-- written by the benchmark -->";
    private static final String END = "<!-- end -->";

    private final boolean full;
    private final List<Figure> figures = new ArrayList<>();
    private final List<Plot.Point> points = new ArrayList<>();
    private final StringBuilder tables = new StringBuilder();
    private final StringBuilder published = new StringBuilder();

    Report(boolean full) {
        this.full = full;
    }

    void add(Figure figure) {
        Figure found = full || !figure.isMeasured() ? figure : figure.tried();
        figures.add(found);
        System.out.println("  figure " + found.number() + ": " + found.what() + " " + found.when() + ": "
                + found.found() + ", asked " + found.bound() + ": " + found.verdict());
    }

    void add(Plot.Point point) {
        points.add(point);
    }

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
        figures.sort(Comparator.comparingInt(Figure::number));
        Files.createDirectories(directory);
        try (JsonWriter json = Json.createWriterFactory(Map.of(JsonGenerator.PRETTY_PRINTING, true))
                .createWriter(Files.newBufferedWriter(directory.resolve("report.json")))) {
            json.writeObject(json(about));
        }
        Files.writeString(directory.resolve("tables.md"), tables);
        Files.writeString(directory.resolve("report.md"), markdown(about));
        Files.writeString(directory.resolve("throughput.svg"), Plot.svg(points));
    }

    private JsonObject json(String about) {
        JsonArrayBuilder all = Json.createArrayBuilder();
        figures.forEach(figure -> all.add(json(figure)));
        JsonArrayBuilder plotted = Json.createArrayBuilder();
        points.forEach(point -> plotted.add(Json.createObjectBuilder()
                .add("kind", point.kind())
                .add("contender", point.contender())
                .add("callers", point.callers())
                .add("perSecond", Math.round(point.perSecond()))));
        return Json.createObjectBuilder()
                .add("about", about)
                .add("figures", all)
                .add("throughput", plotted)
                .build();
    }

    private static JsonObjectBuilder json(Figure figure) {
        JsonObjectBuilder json = Json.createObjectBuilder()
                .add("figure", figure.number())
                .add("what", figure.what())
                .add("when", figure.when());
        if (figure.isMeasured()) {
            json.add("value", Math.round(figure.value() * 1000) / 1000.0);
        } else {
            json.add("value", JsonValue.NULL);
        }
        return json.add("bound", figure.bound()).add("met", figure.met()).add("note", figure.note());
    }

    private String markdown(String about) {
        StringBuilder text = new StringBuilder("# Benchmark\n\n")
                .append(about)
                .append("\n\n| | what | found | asked | | how |\n| --- | --- | --- | --- | --- | --- |\n");
        for (Figure figure : figures) {
            text.append("| ")
                    .append(String.join(
                            " | ",
                            String.valueOf(figure.number()),
                            figure.what() + " " + figure.when(),
                            figure.found(),
                            figure.bound(),
                            figure.verdict(),
                            figure.note()))
                    .append(" |\n");
        }
        return text.append("\n![throughput](throughput.svg)\n").append(tables).toString();
    }

    /** What the manual shows. Figures of one kind share a row. Targets are only in the full report. */
    private String summary(String about) {
        Map<String, List<Figure>> rows = new LinkedHashMap<>();
        figures.forEach(figure ->
                rows.computeIfAbsent(figure.what(), any -> new ArrayList<>()).add(figure));
        return about + "\n" + published
                + markdown(
                        "Redis memory",
                        List.of("measurement", "result"),
                        rows.values().stream()
                                .filter(row -> row.get(0).isOfRedis())
                                .map(Report::cells)
                                .toList());
    }

    private static List<String> cells(List<Figure> row) {
        String which = joined(row, Figure::when);
        return List.of(
                row.get(0).what() + (which.isEmpty() ? "" : ": " + which),
                row.stream().map(Figure::text).collect(Collectors.joining(" / ")));
    }

    private static String joined(List<Figure> row, Function<Figure, String> part) {
        List<String> parts = row.stream().map(part).toList();
        return Set.copyOf(parts).size() == 1 ? parts.get(0) : String.join(" / ", parts);
    }

    /** Puts the figures into the page that tells them, between two comments. */
    void publish(Path docs, String about) throws IOException {
        Path page = docs.resolve("performance.md");
        String text = Files.readString(page);
        int begin = text.indexOf(BEGIN) + BEGIN.length();
        int end = text.indexOf(END);
        Files.writeString(page, text.substring(0, begin) + "\n" + summary(about) + text.substring(end));
    }

    /** Takes over what another process found. */
    void merge(Path directory) throws IOException {
        JsonObject other;
        try (Reader file = Files.newBufferedReader(directory.resolve("report.json"));
                JsonReader json = Json.createReader(file)) {
            other = json.readObject();
        }
        for (JsonObject found : other.getJsonArray("figures").getValuesAs(JsonObject.class)) {
            figures.add(new Figure(
                    found.getInt("figure"),
                    found.getString("what"),
                    found.getString("when"),
                    found.isNull("value")
                            ? Double.NaN
                            : found.getJsonNumber("value").doubleValue(),
                    found.getString("bound"),
                    found.getBoolean("met"),
                    found.getString("note")));
        }
        for (JsonObject point : other.getJsonArray("throughput").getValuesAs(JsonObject.class)) {
            points.add(new Plot.Point(
                    point.getString("kind"),
                    point.getString("contender"),
                    point.getInt("callers"),
                    point.getJsonNumber("perSecond").doubleValue()));
        }
        tables.append(Files.readString(directory.resolve("tables.md")));
    }
}
