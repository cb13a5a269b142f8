// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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
            "]\\(([^):#\\s]+\\.(?:java|js|ts|properties|xml|x?html|sql))\\):\\s+```\\w+\\R(.*?)^```$",
            Pattern.MULTILINE | Pattern.DOTALL);
    private static final Pattern STRING = Pattern.compile("\"[^\"\\n]*\"");
    private static final Pattern ANNOTATION = Pattern.compile("@Idempotent\\(([^)]*)\\)");
    private static final Pattern ATTRIBUTE = Pattern.compile("(\\w+)\\s*=");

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

    @Test
    void everyAttribute_isSetInAnExcerptOfAnExample() throws IOException {
        Path examples = LinksTest.ROOT.resolve("docs/examples");
        Set<String> shown = new TreeSet<>();
        for (Path page : LinksTest.pages()) {
            for (MatchResult excerpt : excerpts(page)) {
                Path file = page.resolveSibling(excerpt.group(1)).normalize();
                if (file.startsWith(examples)) {
                    shown.addAll(attributesIn(excerpt.group(2)));
                }
            }
        }
        List<String> attributes = Stream.of(Idempotent.class.getDeclaredMethods())
                .filter(attribute -> !attribute.isAnnotationPresent(Deprecated.class))
                .map(Method::getName)
                .toList();

        assertThat(shown).containsAll(attributes);
    }

    @Test
    void attributes_countOnlyInsideTheAnnotation() {
        String code = "@Idempotent(key = \"period=#{text(id)}\", lease = \"1m\") void pay() { retention = 1; }";

        assertThat(attributesIn(code)).containsExactly("key", "lease");
    }

    private static List<String> attributesIn(String code) {
        // A string can contain parentheses and equals signs.
        String withoutStrings = STRING.matcher(code).replaceAll("");
        List<String> names = new ArrayList<>();
        Matcher annotation = ANNOTATION.matcher(withoutStrings);
        while (annotation.find()) {
            Matcher attribute = ATTRIBUTE.matcher(annotation.group(1));
            while (attribute.find()) {
                names.add(attribute.group(1));
            }
        }
        return names;
    }

    /** In each match, the first group is the link's target, and the second is the code. */
    private static List<MatchResult> excerpts(Path page) throws IOException {
        return EXCERPT.matcher(Files.readString(page)).results().toList();
    }

    private static List<String> outdated(Path page) throws IOException {
        List<String> outdated = new ArrayList<>();
        for (MatchResult excerpt : excerpts(page)) {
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
