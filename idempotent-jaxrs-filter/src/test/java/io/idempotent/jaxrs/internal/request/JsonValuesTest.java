// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class JsonValuesTest {

    private static Optional<String> canonical(String text) {
        return JsonValues.canonical(new TextCursor(text), Set.of(), CanonicalForm.WHOLE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"a\":1,\"b\":[true,null,\"x\"]} {\"b\":[ true ,\tnull,\"\\u0078\"],\n\"a\":1.0}",
                "100 1e2",
                "100 1.00E+2",
                "0.5 5e-1",
                "0 -0.0e7",
                "-120 -12e1",
                "1e999999999 10e999999998",
                "\"\\/\\n\" \"/\\u000a\"",
                "{} {\t}",
                "[] [\r]"
            })
    void otherSpelling_isTheSameValue(String both) {
        int middle = both.indexOf(' ');
        assertThat(canonical(both.substring(0, middle))).isPresent().isEqualTo(canonical(both.substring(middle + 1)));
    }

    /** Strings of which each could be taken for the next one. */
    @Test
    void otherValues_differ() {
        List<String> texts = List.of(
                "1",
                "10",
                "-1",
                "0.1",
                "1e999999999",
                "\"1\"",
                "[1]",
                "[[1]]",
                "[1,1]",
                "[11]",
                "{\"1\":1}",
                "{\"1\":[1]}",
                "{\"a\":\"b\",\"c\":\"d\"}",
                "{\"a\":\"b\\\"1:cd\"}",
                "[\"a\",\"b\"]",
                "[\"b\",\"a\"]",
                "[\"ab\",\"\"]",
                "true",
                "\"t\"",
                "null",
                "\"n\"",
                "{}",
                "[]",
                "\"\"",
                "0",
                "false",
                "\"\\ud800\"",
                "\"\\ud801\"",
                "\"?\"",
                "12345678901234567890",
                "12345678901234567891");
        assertThat(texts.stream().map(JsonValuesTest::canonical).distinct()).hasSameSizeAs(texts);
        assertThat(texts)
                .allSatisfy(text -> assertThat(canonical(text)).as(text).isPresent());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "{",
                "{\"a\"}",
                "{\"a\":1,}",
                "[1,]",
                "[1 2]",
                "01",
                "1.",
                ".5",
                "+1",
                "1e",
                "--1",
                "0x1",
                "NaN",
                "tru",
                "truee",
                "'a'",
                "\"a",
                "\"\n\"",
                "\"\\x\"",
                "\"\\u12\"",
                "\"\\u+123\"",
                "{a:1}",
                "1 2",
                "[1]]",
                "\u0000",
                "{\"a\":1,\"a\":1}",
                "{\"a\":1,\"\\u0061\":2}",
                "1e99999999999999999999",
                "\ufeff1"
            })
    void textWithoutOneValue_hasNone(String text) {
        assertThat(canonical(text)).isEmpty();
    }

    @Test
    void deepAndLongTexts_endSoon() {
        assertThat(canonical("[".repeat(99) + "]".repeat(99))).isPresent();
        assertThat(canonical("[".repeat(60_000))).isEmpty();
        assertThat(canonical("{\"a\":".repeat(10_000))).isEmpty();
        assertThat(canonical("1".repeat(60_000))).isPresent();
        assertThat(canonical("1e" + "0".repeat(60_000))).isEqualTo(canonical("1"));
        assertThat(canonical("\"" + "\\\\".repeat(30_000) + "\"")).isPresent();
    }
}
