// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.util.List;

import io.idempotent.IdempotencyException;
import io.idempotent.KeyInvalidException;
import io.idempotent.Refusal;
import io.idempotent.jaxrs.internal.problem.ProblemDocument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class KeyHeaderTest {
    private static final KeyHeader HEADER = new KeyHeader("Idempotency-Key", "booking");

    @Test
    void quotedAndBare_areOneKey() {
        assertThat(HEADER.key(List.of("abc"))).isEqualTo("abc");
        assertThat(HEADER.key(List.of("\"abc\""))).isEqualTo("abc");
        assertThat(HEADER.key(List.of("  \t\"abc\" "))).isEqualTo("abc");
        assertThat(HEADER.key(List.of("\"a\\\"b\\\\\""))).isEqualTo("a\"b\\");
        assertThat(HEADER.key(List.of("a{b}:c"))).isEqualTo("a{b}:c");
        assertThat(HEADER.key(List.of("\"a b\""))).isEqualTo("a b");
        assertThat(HEADER.key(List.of(" refund 2026-03-02  10:15:00 "))).isEqualTo("refund 2026-03-02  10:15:00");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"\"a\";p=1", "\"a\";p=%\"x, %c3%bc\\\"", "\"a\" ; p ;q=\"x, \\\"y\"; r=?1", "\"a\";*k=:aGk=:"})
    void parameters_doNotCount(String value) {
        assertThat(HEADER.key(List.of(value))).isEqualTo("a");
    }

    @Test
    void longestKey_isTaken() {
        assertThat(HEADER.key(List.of("k".repeat(255)))).hasSize(255);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "\"\"", "\"  \"", "\t"})
    void emptyKey_isMissing(String value) {
        assertThatThrownBy(() -> HEADER.key(List.of(value)))
                .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a, b",
                "a,b",
                "\"a\", \"b\"",
                "\"a\";p=1, \"b\"",
                "\"a\";",
                "\"a\" b",
                "\"a",
                "a\"",
                "\"a\\x\"",
                "\"a\\",
                "a\tb",
                "a;b",
                "k\u00e9y",
                "\"k\u00e9y\"",
                "a\u0000b",
                "\"a\u0007b\"",
                "\"a\u007fb\"",
                "a\rb"
            })
    void malformedKey_isInvalid(String value) {
        assertThatThrownBy(() -> HEADER.key(List.of(value)))
                .isInstanceOf(KeyInvalidException.class)
                .hasMessageNotContaining(value);
    }

    @Test
    void tenKilobytes_areInvalid() {
        assertThatThrownBy(() -> HEADER.key(List.of("k".repeat(10_240)))).isInstanceOf(KeyInvalidException.class);
        assertThatThrownBy(() -> HEADER.key(List.of("k".repeat(256)))).isInstanceOf(KeyInvalidException.class);
    }

    @Test
    void noLineAndTwoLines_areRejected() {
        assertThatThrownBy(() -> HEADER.key(null)).hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING);
        assertThatThrownBy(() -> HEADER.key(List.of())).hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING);
        assertThatThrownBy(() -> HEADER.key(List.of("a", "a"))).isInstanceOf(IdempotencyException.class);
    }

    @Test
    void responseToAnInvalidKey_namesTheHeaderAndItsForm() {
        assertThatExceptionOfType(KeyInvalidException.class)
                .isThrownBy(() -> HEADER.key(List.of("a,b")))
                .extracting(rejected -> ProblemDocument.of(rejected, "/").getEntity())
                .asString()
                .contains("in the header Idempotency-Key", "255 printable ASCII characters, in quotes")
                .doesNotContain("payload", "a,b");
    }

    @Test
    void rejection_namesTheHeader() {
        assertThatThrownBy(() -> HEADER.key(null))
                .extracting(refused -> ((KeyInvalidException) refused).part())
                .isEqualTo("in the header Idempotency-Key");
        assertThatThrownBy(() -> HEADER.key(List.of("a,b")))
                .extracting(refused -> ((KeyInvalidException) refused).part())
                .isEqualTo("in the header Idempotency-Key");
    }
}
