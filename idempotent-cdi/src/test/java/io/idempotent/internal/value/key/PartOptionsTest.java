// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import io.idempotent.IdempotencyKey;
import io.idempotent.KeyInvalidException;
import io.idempotent.KeyPart;
import io.idempotent.Refusal;
import io.idempotent.internal.support.settings.Problem;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Tests key parts that are compared as strings, may be absent, or may have any length. */
class PartOptionsTest {
    private static final Keys KEYS = new Keys(Desk.class);
    private static final UUID ID = UUID.fromString("5f0c1a52-7b1e-4c7a-9a40-2d3f6e8b9c11");

    enum Kind {
        PAID
    }

    record Scan(long parcel, String truck) {}

    @SuppressWarnings("unused")
    interface Desk {
        void any(Object id);

        void two(Object a, Object b);

        void scan(Scan scan);

        void body(byte[] body);

        void markedBody(@IdempotencyKey(anyLength = true) String body);

        void named(String text, String optional);

        void marked(@IdempotencyKey(text = true) long parcel, @IdempotencyKey(optional = true) String truck);

        void paths(@IdempotencyKey({"text(parcel)", "optional(truck)"}) Scan scan);
    }

    @Test
    void text_hasTheDigestOfTheString() {
        Map.<Object, String>of(
                        5550001,
                        "5550001",
                        5550002L,
                        "5550002",
                        5550003.0,
                        "5550003",
                        new BigDecimal("77.50"),
                        "77.5",
                        ID,
                        ID.toString(),
                        Kind.PAID,
                        "PAID",
                        " 007",
                        " 007")
                .forEach((value, text) -> {
                    assertThat(KEYS.parts("any", "#{text(id)}", value)).containsExactly(CanonicalValue.text(text));
                    assertThat(Keys.of(KeyPart.text(value))).containsExactly(CanonicalValue.text(text));
                });
        assertThat(KEYS.parts("any", "#{id}", 5550001)).isNotEqualTo(Keys.of("5550001"));
    }

    @Test
    void optional_keepsTheDigestOfAValue_andAllAbsenceIsOne() {
        assertThat(Keys.of("P-1", KeyPart.optional(7))).isEqualTo(Keys.of("P-1", 7));
        for (Object absent : Arrays.asList(null, "", " ", Optional.empty())) {
            assertThat(KEYS.read("two", List.of("#{a}", "#{optional(b)}"), "P-1", absent)
                            .parts())
                    .isEqualTo(Keys.of("P-1", KeyPart.optional(KeyPart.text(absent))))
                    .containsExactly(CanonicalValue.text("P-1"), CanonicalValue.ABSENT);
        }
    }

    @Test
    void longText_needsAnyLength_countsToItsEnd_andIsNotShown() {
        String body = "x".repeat(100_000);
        assertThatThrownBy(() -> KEYS.parts("any", "#{id}", body)).hasMessageContaining("declare it with anyLength");
        assertThat(KEYS.parts("any", "#{anyLength(id)}", body + "a"))
                .isEqualTo(Keys.of(KeyPart.anyLength(body + "a")))
                .isNotEqualTo(Keys.of(KeyPart.anyLength(body + "b")));
        assertThat(Keys.of(KeyPart.anyLength("A-1"))).isEqualTo(Keys.of("A-1"));
        assertThat(KEYS.read("markedBody", List.of(), body).text()).matches("sha256:[0-9a-f]{64}");
    }

    @Test
    void absentPart_keepsItsPosition() {
        assertThat(Keys.of(KeyPart.optional(null), KeyPart.optional("7")))
                .isNotEqualTo(Keys.of(KeyPart.optional("7"), KeyPart.optional(null)));
    }

    @Test
    void keyWithoutAnyValue_isMissing() {
        assertThatThrownBy(() -> KEYS.read("two", List.of("scan-#{optional(a)}", "#{optional(b)}"), null, ""))
                .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING);
        assertThatThrownBy(() -> Keys.of(KeyPart.optional(null)))
                .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING);
        assertThatThrownBy(() -> Keys.of("P-1", KeyPart.text(null)))
                .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING);
    }

    @Test
    void optional_doesNotHideAPropertyThatCannotBeRead() {
        assertThatThrownBy(() -> KEYS.read("two", List.of("#{a}", "#{optional(b.truk)}"), "P-1", new Scan(1, "T")))
                .isInstanceOf(KeyInvalidException.class);
    }

    @Test
    void everyWayToDeclareOptions_givesOneKey() {
        List<CanonicalValue> expected = Keys.of("1", KeyPart.optional(null));
        assertThat(KEYS.read("marked", List.of(), 1L, null).parts()).isEqualTo(expected);
        assertThat(KEYS.read("paths", List.of(), new Scan(1, null)).parts()).isEqualTo(expected);
        assertThat(KEYS.read(
                                "scan",
                                List.of("#{ text( scan.parcel ) }", "#{optional(text(scan.truck))}"),
                                new Scan(1, null))
                        .parts())
                .isEqualTo(expected);
    }

    @Test
    void parametersNamedLikeTheOptions_stayParameters() {
        assertThat(KEYS.read("named", List.of("#{text}", "#{text(optional)}"), "a", "b")
                        .parts())
                .isEqualTo(Keys.of("a", "b"));
    }

    @Test
    void advice_keepsTheOptions() {
        assertThat(KEYS.problems("scan", "#{optional(text(scan.truk))}"))
                .singleElement()
                .asString()
                .endsWith("the arguments have #{optional(text(scan.parcel))}, #{optional(text(scan.truck))}");
    }

    @Test
    void bytes_haveNoText() {
        assertThat(KEYS.problems("body", "#{text(body)}"))
                .singleElement()
                .asString()
                .contains("is binary");
        assertThatThrownBy(() -> Keys.of(KeyPart.text(new byte[1]))).hasMessageContaining("is binary");
    }

    @Test
    void payload_takesNoOptions() throws NoSuchMethodException {
        KeyCompiler compiler = new KeyCompiler(Desk.class.getMethod("any", Object.class), Desk.class, "any");
        compiler.compile(List.of("#{id}"), List.of("#{text(id)}"), false);
        assertThat(compiler.problems().stream().map(Problem::text))
                .singleElement()
                .asString()
                .endsWith(
                        "only a key takes; add a parameter with the values that must not change, and name it in 'payload'");
    }
}
