// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.io.File;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.google.protobuf.Int32Value;
import com.google.protobuf.Int64Value;
import com.google.protobuf.Value;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecordBuilder;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Whole arguments as payloads: equal values match, and different ones do not. */
class PayloadFormsTest {
    @SuppressWarnings("unused")
    static class Transfer {
        private final String iban;
        private List<String> notes;
        private int hash;

        Transfer(String iban) {
            this.iban = iban;
        }

        public String getIban() {
            return "***";
        }

        public long getAge() {
            return System.nanoTime();
        }

        public List<String> getNotes() {
            notes = notes == null ? new ArrayList<>() : notes;
            return notes;
        }
    }

    static final class Refund extends Transfer {
        Refund(String iban) {
            super(iban);
        }
    }

    sealed interface Booking {}

    record Credit(int amount) implements Booking {}

    record Debit(int amount) implements Booking {}

    record Line(String sku, int count) {}

    record LaterLine(int count, String note, String sku) {}

    private static List<Object> samples() {
        return List.of(
                new Transfer("A"),
                new Transfer("B"),
                new Refund("A"),
                List.of(new Transfer("A")),
                Set.of(new Transfer("A")),
                new kotlin.Pair<>("A", 1),
                new kotlin.Pair<>("A", 2),
                Set.of(new Credit(50)),
                Set.of(new Debit(50)),
                Map.of(1, 2),
                Map.of(2, 1),
                Map.of("1", 2),
                Set.of(List.of(1, 2)),
                Value.getDefaultInstance(),
                Value.newBuilder().setNumberValue(0).build(),
                Int64Value.of(1),
                Int32Value.of(1),
                avro(1),
                avro(2));
    }

    private static Object avro(int amount) {
        return new GenericRecordBuilder(SchemaBuilder.record("Payment")
                        .fields()
                        .requiredInt("amount")
                        .endRecord())
                .set("amount", amount)
                .build();
    }

    private static KeyTemplate.CallKey call(Object payload) {
        return KeyTemplate.ofValues("op", new Object[] {"A"}, new Object[] {payload});
    }

    @Test
    void fingerprints_matchOnlyForEqualValues() {
        List<KeyTemplate.CallKey> calls =
                samples().stream().map(PayloadFormsTest::call).toList();
        assertThat(calls)
                .isEqualTo(samples().stream().map(PayloadFormsTest::call).toList());
        assertThat(calls).map(KeyTemplate.CallKey::payload).doesNotHaveDuplicates();
        assertThat(calls).map(KeyTemplate.CallKey::payloadByName).doesNotHaveDuplicates();
        assertThat(samples())
                .allSatisfy(sample -> assertThat(SupportedTypes.problem(sample.getClass(), false))
                        .isEmpty());
    }

    @Test
    void orderAndCaches_doNotCount() {
        TreeMap<Integer, String> map = new TreeMap<>(Map.of(1, "a", 2, "b"));
        assertThat(call(map)).isEqualTo(call(map.descendingMap()));
        assertThat(call(map.keySet())).isEqualTo(call(map.descendingKeySet()));
        Transfer used = new Transfer("A");
        used.hash = used.getNotes().hashCode();
        assertThat(call(used)).isEqualTo(call(new Transfer("A")));
    }

    @Test
    void recordsInASet_mayBeReorderedAndExtended() {
        assertThat(call(Set.of(new Line("a", 2), new Line("b", 1))).payloadByName())
                .isEqualTo(call(Set.of(new LaterLine(2, null, "a"), new LaterLine(1, null, "b")))
                        .payloadByName());
    }

    @Test
    void encodings_areThePublishedOnes() {
        assertThat(hex(Set.of("b", "a"))).isEqualTo("7300000010" + "00000002" + "540000000161" + "540000000162");
        assertThat(hex(Map.of(1, "a")))
                .isEqualTo("6b00000019" + "00000001" + "5300000010" + "00000002" + "4e0000000131" + "540000000161");
        assertThat(hex(kotlin.Unit.INSTANCE)).isEqualTo("4f00000011" + "00000001" + "00000000" + "5400000004556e6974");
    }

    private static String hex(Object value) {
        return HexFormat.of()
                .formatHex(Keys.payload(value)
                        .writeTo(Form.Layout.POSITIONAL, DigestEncoder.collecting())
                        .toArray());
    }

    @Test
    void linesThatShareAnObject_equalLinesWithCopiesOfIt() {
        Map<String, LaterLine> shared = new HashMap<>();
        IntStream.range(0, 100).forEach(number -> shared.put("A-" + number, new LaterLine(number, null, "sku")));
        Form sharing = Keys.payload(Collections.nCopies(5, shared));
        Form copying = Keys.payload(
                Stream.generate(() -> new HashMap<>(shared)).limit(5).toList());

        for (Form.Layout layout : Form.Layout.values()) {
            assertThat(sharing.writeTo(layout, DigestEncoder.collecting()).toArray())
                    .isEqualTo(
                            copying.writeTo(layout, DigestEncoder.collecting()).toArray());
        }
    }

    record Reading(double value) {}

    @Test
    void nanAndInfinities_areValuesOfTheirOwn() {
        assertThat(Stream.of(Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY, Double.MAX_VALUE, 0.0)
                        .map(value -> Keys.payload(new Reading(value))))
                .doesNotHaveDuplicates();
        assertThat(Keys.payload(List.of(Float.NaN, Float.NEGATIVE_INFINITY)))
                .isEqualTo(Keys.payload(new double[] {Double.NaN, Double.NEGATIVE_INFINITY}));
    }

    static final class Sample {
        final String sensor = "a";
        private final transient Object cached;

        Sample(Object cached) {
            this.cached = cached;
        }

        public Object getCached() {
            return cached;
        }
    }

    /** Release 1.1 accepted these payloads, and stored the fingerprint that omits the field. */
    @Test
    void transientFieldWithAValueThatHasGotAForm_staysOutOfTheFingerprint() {
        CanonicalValue omitted = Keys.payload(new Sample(1));
        assertThat(Keys.encoded(
                        PayloadForms.of(new Sample(1), "", new ArrayList<>()).first()))
                .isNotEqualTo(omitted);
        for (Object value : List.of(Double.NaN, Path.of("a"), new File("a"), FileTime.fromMillis(1))) {
            assertThat(Keys.encoded(PayloadForms.of(new Sample(value), "", new ArrayList<>())
                            .first()))
                    .isEqualTo(omitted);
        }
    }
}
