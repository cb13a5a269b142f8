// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A code block that follows a link to a source file and a colon is an excerpt of that file. Whitespace is ignored, and {@code ...}
 * stands for what is left out.
 */
class ExcerptsTest {
    private static final Pattern EXCERPT = Pattern.compile(
            "]\\(([^):#\\s]+\\.(?:java|js|properties|xml|x?html|sql))\\):\\s+```\\w+\\R(.*?)^```$",
            Pattern.MULTILINE | Pattern.DOTALL);

    @Test
    void everyExcerpt_isInItsFile() throws IOException {
        List<String> outdated = new ArrayList<>();
        for (Path page : LinksTest.pages()) {
            outdated.addAll(outdated(page));
        }
        assertThat(outdated).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"a(); b();, 0", "a(); ... c();, 0", "a(); c();, 1", "c(); ... a();, 1", "a(); ... a();, 1", "d();, 1"})
    void excerpt_needsAllItsPartsInOrder(String excerpt, int outdated, @TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("A.java"), "a();\n  b();\nc();\n");
        Path page = Files.writeString(folder.resolve("a.md"), "[`A`](A.java):\n\n```java\n" + excerpt + "\n```\n");

        assertThat(outdated(page)).hasSize(outdated);
    }

    private static List<String> outdated(Path page) throws IOException {
        List<String> outdated = new ArrayList<>();
        for (MatchResult excerpt :
                EXCERPT.matcher(Files.readString(page)).results().toList()) {
            String rest = withoutWhitespace(Files.readString(page.resolveSibling(excerpt.group(1))));
            for (String part : excerpt.group(2).split("\\.{3}", -1)) {
                String code = withoutWhitespace(part);
                int start = rest.indexOf(code);
                if (start < 0) {
                    outdated.add(page.getFileName() + ": " + excerpt.group(1) + " lacks\n" + part);
                    break;
                }
                rest = rest.substring(start + code.length());
            }
        }
        return outdated;
    }

    private static String withoutWhitespace(String code) {
        return code.replaceAll("\\s+", "");
    }
}
