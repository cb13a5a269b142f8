// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** {@code docs/messages.md} has each message that the code of both jars has, in the same words, and no other. */
class MessagesPageTest {
    private static final Path ROOT = Path.of(System.getProperty("basedir", ".")).resolve("..");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\d{3}) \\| (.*?) \\|.*\\|$");

    /** As an argument of its own in one module, and within a string in the other. */
    private static final Pattern NUMBER = Pattern.compile("\"([1-5]\\d{2})\"|IDEMPOTENT-(\\d{3})");

    private static final Pattern JOINED = Pattern.compile("\"\\s*\\+\\s*\"");

    private static String code(String module) {
        try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .map(MessagesPageTest::text)
                    .map(text -> JOINED.matcher(text).replaceAll(""))
                    .collect(Collectors.joining("\n"));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static final String CODE = code("idempotent-cdi");
    private static final String HTTP_CODE = code("idempotent-jaxrs-filter");

    /** A row: the number, and the parts of the message that never differ. */
    private record Row(String number, List<String> words) {}

    private static List<Row> rows() {
        return ROW.matcher(text(ROOT.resolve("docs/messages.md")))
                .results()
                .map(row -> new Row(
                        row.group(1),
                        Arrays.stream(row.group(2).split("…"))
                                .map(String::strip)
                                .filter(words -> words.length() > 2)
                                .toList()))
                .toList();
    }

    @Test
    void everyNumberOfTheCode_isOnThePage_andNoOther() {
        Stream<String> numbers = Stream.concat(
                NUMBER.matcher(CODE).results().map(found -> found.group(1) == null ? found.group(2) : found.group(1)),
                NUMBER.matcher(HTTP_CODE).results().map(found -> found.group(2)).filter(number -> number != null));

        assertThat(rows().stream().map(Row::number).collect(Collectors.toSet()))
                .containsExactlyInAnyOrderElementsOf(numbers.collect(Collectors.toSet()));
    }

    @Test
    void page_hasTheWordsOfTheCode() {
        String code = (CODE + HTTP_CODE).replace("\\\"", "\"");
        assertThat(rows().stream().flatMap(row -> row.words().stream()).filter(words -> !code.contains(words)))
                .isEmpty();
    }
}
