// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import jakarta.ws.rs.core.MediaType;

import io.idempotent.spi.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The hash of a body's condensed values, which the second fingerprint of a request contains. */
class CondensedValuesTest {
    private static final MediaType JSON = MediaType.APPLICATION_JSON_TYPE;
    private static final MediaType FORM = MediaType.APPLICATION_FORM_URLENCODED_TYPE;
    private static final int ABOVE_THE_BOUND = CanonicalForm.CONDENSED.mostHeld() + 1;

    private static Optional<Bytes> hash(MediaType type, String encoding, byte[] content) throws IOException {
        try (SpooledBody body = SpooledBody.read(new ByteArrayInputStream(content), Long.MAX_VALUE)
                .orElseThrow()) {
            return new RequestContent(type, encoding, Long.MAX_VALUE, Set.of("sent")).condensedValues(body);
        }
    }

    private static Optional<Bytes> hash(MediaType type, String text) throws IOException {
        return hash(type, "identity", text.getBytes(StandardCharsets.UTF_8));
    }

    private static String hex(MediaType type, String text) throws IOException {
        return HexFormat.of().formatHex(hash(type, text).orElseThrow().toArray());
    }

    private static String members(int count, boolean isReversed) {
        return IntStream.range(0, count)
                .mapToObj(index -> "\"m" + (isReversed ? count - 1 - index : index) + "\":1")
                .collect(Collectors.joining(",", "{", "}"));
    }

    /** Stored records hold these hashes. The documentation of the stored formats has the same vectors. */
    @Test
    void storedFormat_isUnchanged() throws IOException {
        String note = "x".repeat(10_000);
        assertThat(hex(JSON, "{\"note\":\"" + note + "\",\"list\":[" + "1,".repeat(2_000) + "2]}"))
                .isEqualTo("fa2c10c8c45a2c4ec4a8099773279ae7f66547bbc10ae86168b7dd8b60793506");
        assertThat(hex(FORM, "note=" + note + "&note=y&a=1"))
                .isEqualTo("d95977f78765df560a0340a73039e59defcc6d269cc2d2598c6d7d1b8fafb260");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60, 61, 4_095, 4_096, 4_097, 8_190, 8_192, 8_193, 20_000})
    void stringOfAnyLength_countsByEachCharacter_andNotByItsEscapes(int length) throws IOException {
        String text = "a".repeat(length);
        Optional<Bytes> plain = hash(JSON, "{\"k\":\"" + text + "\"}");

        assertThat(hash(JSON, " {\"k\":\"" + "\\u0061".repeat(length) + "\"}"))
                .isPresent()
                .isEqualTo(plain);
        assertThat(List.of(
                        plain,
                        hash(JSON, "{\"k\":\"" + text + "a\"}"),
                        hash(JSON, "{\"k\":\"" + text + "b\"}"),
                        hash(JSON, "{\"k\":\"b" + text + "a\"}"),
                        hash(JSON, "{\"k\":[\"" + text + "\"]}"),
                        hash(JSON, "{\"k\":[\"" + text + "\",\"a\"]}")))
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void fileThatWindowsHasSaved_hasTheSameValues(String charset) throws IOException {
        byte[] saved = "\ufeff{\r\n\t\"name\": \"Zo\u00eb\"\r\n}\r\n".getBytes(Charset.forName(charset));
        assertThat(hash(JSON, "identity", saved)).isPresent().isEqualTo(hash(JSON, "{\"name\":\"Zo\u00eb\"}"));
    }

    /** The method would get other arguments. */
    @Test
    void valuesThatOnlyLookAlike_differ() throws IOException {
        assertThat(List.of(
                        hash(JSON, "[\"Zo\u00eb M\",2]"),
                        hash(JSON, "[\"Zoe\u0308 M\",2]"),
                        hash(JSON, "[\"Zo\u00eb\u00a0M\",2]"),
                        hash(JSON, "[\"Zo\u00eb M \",2]"),
                        hash(JSON, "[\"Zo\u00eb M\",\"2\"]")))
                .doesNotHaveDuplicates();
    }

    @Test
    void longArray_countsByEachElementAndItsPlace() throws IOException {
        String many = "7,".repeat(5_000);
        assertThat(List.of(
                        hash(JSON, "[1," + many + "2]"),
                        hash(JSON, "[3," + many + "2]"),
                        hash(JSON, "[2," + many + "1]"),
                        hash(JSON, "[[1," + many + "2]]"),
                        hash(JSON, "[1,[" + many + "2]]")))
                .doesNotHaveDuplicates();
    }

    @Test
    void longFormField_countsByEachValueAndItsPlace() throws IOException {
        String many = "&a=7".repeat(5_000);
        assertThat(List.of(
                        hash(FORM, "a=1" + many + "&a=2"),
                        hash(FORM, "a=3" + many + "&a=2"),
                        hash(FORM, "a=2" + many + "&a=1"),
                        hash(FORM, "b=1" + many + "&a=2")))
                .doesNotHaveDuplicates();
    }

    /** Neither body would fit if its parser held it, or if each of the enclosing objects copied it. */
    @Test
    void bodyAboveTheMemoryBound_hasValues() throws IOException {
        String values = "[\"" + "x".repeat(ABOVE_THE_BOUND) + "\"," + "1,".repeat(ABOVE_THE_BOUND / 4) + "1]";
        assertThat(hash(JSON, "{\"a\":".repeat(90) + values + "}".repeat(90))).isPresent();
        assertThat(hash(FORM, "a=" + "x".repeat(ABOVE_THE_BOUND))).isPresent();
    }

    @Test
    void wideObject_hasValuesUpToTheMemoryBound() throws IOException {
        assertThat(hash(JSON, members(50_000, false))).isPresent().isEqualTo(hash(JSON, members(50_000, true)));
        assertThat(hash(JSON, members(400_000, false))).isEmpty();
    }

    @Test
    void parser_stopsReadingAtTheMemoryBound() {
        CanonicalForm form = CanonicalForm.wholeUpTo(1_000);
        String name = "\"" + "x".repeat(600) + "\"";
        for (String json : List.of(
                ("{" + name + ":").repeat(50) + "1",
                "[" + "1,".repeat(5_000),
                "1".repeat(5_000),
                "\"" + "x".repeat(5_000))) {
            TextCursor text = new TextCursor(new StringReader(json));
            assertThat(JsonValues.canonical(text, Set.of(), form)).isEmpty();
            assertThat(text.readWhile(any -> true, json.length())).hasSizeGreaterThan(json.length() / 2);
        }
        TextCursor fields = new TextCursor(new StringReader("a=1&".repeat(5_000)));
        assertThat(FormFields.canonical(fields, StandardCharsets.UTF_8, Set.of(), form))
                .isEmpty();
        assertThat(fields.hasNext()).isTrue();
    }

    @Test
    void ignoredValue_doesNotCountAgainstTheWholeForm() {
        TextCursor text = new TextCursor("{\"sent\":\"" + "x".repeat(5_000) + "\"}");
        assertThat(JsonValues.canonical(text, Set.of("sent"), CanonicalForm.wholeUpTo(1_000)))
                .hasValue("{}");
    }

    /** A filter of the application may decompress the body and leave the header. */
    @Test
    void bodyWithoutItsDeclaredCompression_isReadAsItIs() throws IOException {
        assertThat(hash(JSON, "gzip", "{\"sent\":1}".getBytes(StandardCharsets.UTF_8)))
                .isPresent()
                .isEqualTo(hash(JSON, "{}"));
    }

    @Test
    void textThatCannotBeReadWithoutLoss_hasNoValues() throws IOException {
        assertThat(hash(JSON, "identity", "\"th\u00e9\"".getBytes(StandardCharsets.ISO_8859_1)))
                .isEmpty();
        assertThat(hash(JSON, "\ufeff\ufeff1")).isEmpty();
        assertThat(hash(JSON, "\ufeff{\"a\":1,\"a\":2}")).isEmpty();
        assertThat(hash(FORM, "a=%FE")).isEmpty();
        assertThat(hash(MediaType.TEXT_PLAIN_TYPE, "1")).isEmpty();
    }
}
