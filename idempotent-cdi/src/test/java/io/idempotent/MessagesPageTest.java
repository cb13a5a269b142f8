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

import io.idempotent.internal.support.settings.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** {@code docs/messages.md} has exactly the notes to which the messages of the two jars point. */
@Tag("smoke")
class MessagesPageTest {
    private static final Path ROOT = Path.of(System.getProperty("basedir", ".")).resolve("..");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| <a id=\"(\\d{3})\"></a>\\1 \\| ([^|]*) \\|$");

    private static final Pattern SENTENCES = Pattern.compile("\\[?[A-Z`].*\\.");

    private static final Pattern POINTER = Pattern.compile("messages\\.md#(\\d{3})");

    private static final Pattern NUMBER = Pattern.compile("\"(?:IDEMPOTENT-|(?=\\d{3}\"))(\\d{3})");

    private static String code(String module) {
        try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .map(MessagesPageTest::text)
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

    /** A note that is too long for its message, or that concerns several texts of one number. */
    private record Row(String number, String notes) {}

    private static List<Row> rows() {
        return ROW.matcher(text(ROOT.resolve("docs/messages.md")))
                .results()
                .map(row -> new Row(row.group(1), row.group(2)))
                .toList();
    }

    private static Stream<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }

    @Test
    void catalogue_hasEachNumberOnce() {
        assertThat(Arrays.stream(Message.values()).map(Message::number)).doesNotHaveDuplicates();
    }

    @Test
    void everyRow_belongsToOneMessage() {
        assertThat(rows().stream().map(Row::number))
                .isNotEmpty()
                .doesNotHaveDuplicates()
                .isSubsetOf(Arrays.stream(Message.values()).map(Message::number).toList());
    }

    @Test
    void everyRowThatAMessagePointsTo_exists() {
        assertThat(found(POINTER, CODE + HTTP_CODE))
                .isSubsetOf(rows().stream().map(Row::number).toList());
    }

    @Test
    void everyRow_isThePageOfItsMessage() {
        List<String> pointing = Arrays.stream(Message.values())
                .filter(message -> message.page().orElse("").equals("docs/messages.md#" + message.number()))
                .map(Message::number)
                .toList();

        assertThat(rows().stream().map(Row::number)).hasSameElementsAs(pointing);
    }

    @Test
    void page_isSortedByNumber() {
        assertThat(rows().stream().map(Row::number).toList()).isSorted();
    }

    @Test
    void page_statesNotes_inSentences() {
        assertThat(rows()).allSatisfy(row -> assertThat(row.notes()).matches(SENTENCES));
    }

    @Test
    void page_listsTheErrorsThatCanBeSuppressed() {
        Stream<String> listed = found(
                        Pattern.compile("So can the errors ([^.]*)"), text(ROOT.resolve("docs/messages.md")))
                .flatMap(sentence -> found(Pattern.compile("(\\d{3})"), sentence));

        assertThat(Arrays.stream(Message.values())
                        .filter(message -> message.severity() == Message.Severity.SUPPRESSIBLE_ERROR)
                        .map(Message::number))
                .hasSameElementsAs(listed.toList());
    }

    @Test
    void code_usesEachMessageOfTheCatalogue_andNoOther() {
        Stream<String> named = found(Pattern.compile("\\bMessage\\.([A-Z_]+)\\b"), CODE + HTTP_CODE)
                .map(name -> Message.valueOf(name).number());

        assertThat(found(NUMBER, CODE)).isEmpty();
        assertThat(Arrays.stream(Message.values()).map(Message::number))
                .hasSameElementsAs(
                        Stream.concat(named, found(NUMBER, HTTP_CODE)).toList());
    }
}
