// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The annotation's page has a row for each member, with its default, and no other rows. */
class AnnotationPageTest {
    private static final Path PAGE =
            Path.of(System.getProperty("basedir", "."), "..", "docs", "reference/annotation.md");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(\\w+)` \\| `(.*?)` \\| \\S");

    @Test
    void everyAttribute_isThereWithItsDefault() throws IOException {
        assertThat(ROW.matcher(Files.readString(PAGE)).results().map(row -> row.group(1) + " = " + row.group(2)))
                .containsExactlyInAnyOrderElementsOf(Stream.of(Idempotent.class.getDeclaredMethods())
                        .map(member -> member.getName() + " = " + shown(member))
                        .toList());
    }

    private static String shown(Method member) {
        Object value = member.getDefaultValue();
        if (value.getClass().isArray()) {
            assertThat(Array.getLength(value)).isZero();
            return "{}";
        }
        return value instanceof String text ? '"' + text + '"' : value.toString();
    }
}
