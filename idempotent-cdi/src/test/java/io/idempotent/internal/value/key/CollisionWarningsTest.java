// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import com.google.protobuf.Value;
import io.idempotent.Refusal;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Different values that count as equal are reported, and valid programs are not. */
class CollisionWarningsTest {
    private static final Keys KEYS = new Keys(Desk.class);

    private final List<String> reported = new ArrayList<>();
    private final CollisionWarnings warnings = new CollisionWarnings();

    record Credit(int amount) {}

    record Debit(int amount) {}

    record Transfer(Credit to, Debit from) {}

    record Event(String type, long portalId, long eventId) {}

    record Consumed(int partition, String topic, long offset) {}

    record Entry(Object value) {}

    record Booking(Entry to, Entry from) {}

    interface Desk {
        void value(Value event);
    }

    private void call(Object key, Object... payload) {
        warnings.check(
                "op",
                KeyTemplate.ofValues("op", new Object[] {key}, payload),
                (message, text) -> reported.add(message.number()),
                (message, text) -> reported.add(message.number()));
    }

    @Test
    void twoTypesAtOnePosition_areReported() {
        call("A", new Transfer(new Credit(50), new Debit(50)));
        call("A", List.of(new Credit(50)));
        call(new Credit(50));
        assertThat(reported).isEmpty();
        call("B", List.of(new Debit(7)));
        call(new Debit(50));
        assertThat(reported).containsExactly("320", "320");
    }

    @Test
    void twoTypesAtDifferentPositions_areNotReported() {
        call("A", new Booking(new Entry(new Credit(50)), new Entry(new Debit(50))));
        call("A", Map.of(new Credit(50), new Debit(50)));
        call("A", Map.of("in", new Credit(50), "out", new Debit(50)));
        assertThat(reported).isEmpty();
    }

    @Test
    void localesWithoutALanguageTag_differ() {
        assertThat(Keys.of(new Locale("en_US"))).isNotEqualTo(Keys.of(new Locale("de_DE")));
    }

    @Test
    void zeroBesideOtherParts_isReportedWhenItsKeyRepeats() {
        call(new Consumed(0, "payments", 0));
        call(new Consumed(0, "payments", 0));
        call(new Event("paid", 7, 0));
        call(new Event("paid", 8, 0));
        assertThat(reported).isEmpty();
        call(new Event("paid", 7, 0));
        assertThat(reported).containsExactly("181");
    }

    @Test
    void unsetProtobufField_isMissing_andASetOneKeepsItsDigest() {
        for (String path :
                List.of("numberValue", "boolValue", "nullValue", "nullValueValue", "listValue.valuesCount")) {
            assertThatThrownBy(() -> KEYS.parts("value", "#{event." + path + "}", Value.getDefaultInstance()))
                    .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING)
                    .hasMessageContaining("unset protobuf field");
        }
        assertThat(KEYS.parts(
                        "value",
                        "#{event.numberValue}",
                        Value.newBuilder().setNumberValue(0).build()))
                .isEqualTo(Keys.of(0));
    }

    @Test
    void optionalUnsetProtobufField_keepsItsDigest_andOnlyWarns() {
        KeyTemplate.CallKey key = KEYS.read(
                "value",
                List.of("#{event.stringValue}", "#{optional(event.numberValue)}"),
                Value.newBuilder().setStringValue("A").build());
        warnings.check(
                "op",
                key,
                (message, text) -> reported.add(message.number()),
                (message, text) -> reported.add("error " + message.number()));
        assertThat(key.parts()).isEqualTo(Keys.of("A", 0));
        assertThat(reported).containsExactly("321");
    }
}
