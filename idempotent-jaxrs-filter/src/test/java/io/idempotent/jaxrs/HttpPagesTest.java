// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.idempotent.Refusal;
import io.idempotent.jaxrs.fixtures.OneRuntime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The pages about HTTP, held against the code. */
@OneRuntime
class HttpPagesTest {
    private static final Path DOCS = Path.of("..", "docs");
    private static final Pattern TEST = Pattern.compile("`(\\w*)(?:#(\\w+))?`");

    /** A test that the page names: a class, and one of its methods or none. */
    private record Named(String type, String method) {}

    @Test
    void everyTestThatTheDraftsPageNames_isThere() throws IOException {
        List<Named> named = named();

        assertThat(named).hasSizeGreaterThan(15);
        assertThat(named).allSatisfy(test -> {
            Class<?> type = named(test.type());
            if (!test.method().isEmpty()) {
                assertThat(Arrays.stream(type.getDeclaredMethods()).map(java.lang.reflect.Method::getName))
                        .contains(test.method());
            }
        });
    }

    private static Class<?> named(String test) throws ClassNotFoundException {
        for (String subpackage : List.of(
                "", "client.", "console.", "keys.", "problems.", "replay.", "requests.", "tokens.", "transactions.")) {
            try {
                return Class.forName("io.idempotent.jaxrs." + subpackage + test);
            } catch (ClassNotFoundException elsewhere) {
                // The next package may have it.
            }
        }
        return Class.forName("io.idempotent.jaxrs.internal.request." + test);
    }

    /** What stands without a class belongs to the class before it, also of the row above. */
    private static List<Named> named() throws IOException {
        List<Named> named = new ArrayList<>();
        String type = "";
        for (String line : Files.readAllLines(DOCS.resolve("internals/http-draft.md"))) {
            if (line.startsWith("| ") && line.contains("`")) {
                Matcher test = TEST.matcher(line);
                while (test.find()) {
                    type = test.group(1).isEmpty() ? type : test.group(1);
                    named.add(new Named(type, test.group(2) == null ? "" : test.group(2)));
                }
            }
        }
        return named;
    }

    @ParameterizedTest
    @EnumSource(Refusal.class)
    void everyProblemType_leadsToItsPlaceOnThePage(Refusal problem) throws IOException {
        assertThat(Files.readAllLines(DOCS.resolve("reference/http.md")))
                .filteredOn(line -> line.contains("<a id=\"" + problem.id() + "\"></a>"))
                .singleElement()
                .asString()
                .contains("`" + problem.id() + "`", "| " + problem.status() + " |");
    }
}
