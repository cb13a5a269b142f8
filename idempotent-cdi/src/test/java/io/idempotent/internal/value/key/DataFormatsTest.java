// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.SourceContext;
import com.google.protobuf.Struct;
import com.google.protobuf.Type;
import com.google.protobuf.Value;
import io.idempotent.KeyPart;
import io.idempotent.Refusal;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.util.Utf8;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Paths into the containers of Jackson, Avro and protobuf give the keys that plain values give. */
class DataFormatsTest {
    private static final Keys KEYS = new Keys(Desk.class);

    private static final Schema PAYMENT = new Schema.Parser().parse("""
            {"type": "record", "name": "Payment", "fields": [
              {"name": "order_id", "type": "string"},
              {"name": "sequence", "type": "long"},
              {"name": "kind", "type": {"type": "enum", "name": "Kind", "symbols": ["PAID"]}},
              {"name": "tags", "type": {"type": "map", "values": "string"}},
              {"name": "hash", "type": {"type": "fixed", "name": "Hash", "size": 2}},
              {"name": "body", "type": "bytes"},
              {"name": "parts", "type": {"type": "array", "items": "Payment"}},
              {"name": "note", "type": ["null", "string"]}]}""");

    enum Constant {
        PAID,
        TYPE_INT64
    }

    @SuppressWarnings("unused")
    interface Desk {
        void json(JsonNode event);

        void objectNode(ObjectNode event);

        void avro(GenericRecord event);

        void message(Message event);

        void generated(Type event);
    }

    private static JsonNode json(String text) throws IOException {
        return new ObjectMapper().readTree(text.replace('\'', '"'));
    }

    /** {@code object} and {@code number} are also getters of every node, which say nothing about the event. */
    @Test
    void jsonNode_isReadByItsMembers() throws IOException {
        JsonNode event = json(
                "{'data': {'object': {'id': 'ch_1'}}, 'number': 1450000000000000001, 'lines': [true], 'none': null}");
        List<String> key = List.of(
                "#{event.data.object.id}",
                "#{event.number}",
                "#{event.lines[0]}",
                "#{optional(event.none)}",
                "#{optional(event.empty)}");
        for (String method : List.of("json", "objectNode")) {
            assertThat(KEYS.read(method, key, event).parts())
                    .isEqualTo(Keys.of(
                            "ch_1", 1450000000000000001L, true, KeyPart.optional(null), KeyPart.optional(null)));
        }
        assertThatThrownBy(() -> KEYS.parts("json", "#{event.object}", event))
                .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING);
        assertThatThrownBy(() -> KEYS.parts("json", "#{event.data}", event))
                .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_INVALID);
        assertThatThrownBy(() -> KEYS.parts("json", "#{event.id}", json("{'id': 1.45e18}")))
                .hasMessageContaining("floating-point");
    }

    @Test
    void jsonNode_isAPayload() throws IOException {
        assertThat(Keys.payload(json("{'b': [1.50, null], 'a': 'x'}")))
                .isEqualTo(Keys.payload(Map.of("a", "x", "b", Arrays.asList(1.5, null))));
    }

    @Test
    void genericRecord_isReadByItsSchema() {
        GenericRecord event = new GenericData.Record(PAYMENT);
        event.put("order_id", new Utf8("A-1"));
        event.put("sequence", 7L);
        event.put("kind", new GenericData.EnumSymbol(PAYMENT.getField("kind").schema(), "PAID"));
        event.put("tags", Map.of(new Utf8("shop"), new Utf8("north")));
        event.put("hash", new GenericData.Fixed(PAYMENT.getField("hash").schema(), new byte[] {1, 2}));
        event.put("body", ByteBuffer.wrap(new byte[] {3}));
        event.put("parts", List.of(event));
        List<String> key = List.of(
                "#{event.order_id}",
                "#{event.parts[0].sequence}",
                "#{event.kind}",
                "#{event.tags.shop}",
                "#{event.hash}",
                "#{event.body}",
                "#{event.body}",
                "#{optional(event.note)}",
                "#{optional(event.ofALaterSchema)}",
                "#{event.schema.name}");
        assertThat(KEYS.read("avro", key, event).parts())
                .isEqualTo(Keys.of(
                        "A-1",
                        7,
                        Constant.PAID,
                        "north",
                        new byte[] {1, 2},
                        new byte[] {3},
                        new byte[] {3},
                        KeyPart.optional(null),
                        KeyPart.optional(null),
                        "Payment"));
    }

    @Test
    void protobufMessage_isOneKey_whetherGeneratedOrDynamic() {
        Type event = Type.newBuilder()
                .setName("A-1")
                .setSourceContext(SourceContext.newBuilder().setFileName("north"))
                .addFields(com.google.protobuf.Field.newBuilder().setNumber(7).setKindValue(3))
                .build();
        List<String> key = List.of(
                "#{event.name}",
                "#{event.source_context.file_name}",
                "#{event.sourceContext.fileName}",
                "#{event.fields[0].number}",
                "#{event.fields[0].kind}");
        List<CanonicalValue> expected = Keys.of("A-1", "north", "north", 7, Constant.TYPE_INT64);
        assertThat(KEYS.read("generated", key, event).parts()).isEqualTo(expected);
        assertThat(KEYS.read("message", key, dynamic(event)).parts()).isEqualTo(expected);
    }

    @Test
    void protobufMapsBytesAndUnsetFields() {
        Message struct = dynamic(Struct.newBuilder()
                .putFields("id", Value.newBuilder().setStringValue("A-1").build())
                .build());
        assertThat(KEYS.parts("message", "#{event.fields.id.string_value}", struct))
                .isEqualTo(Keys.of("A-1"));
        assertThatThrownBy(() -> KEYS.parts("message", "#{event.fields.id.number_value}", struct))
                .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING);
        assertThat(KEYS.parts("message", "#{event.value}", BytesValue.of(ByteString.copyFromUtf8("a"))))
                .isEqualTo(Keys.of((Object) new byte[] {'a'}));
    }

    private static Message dynamic(Message generated) {
        try {
            return DynamicMessage.parseFrom(generated.getDescriptorForType(), generated.toByteArray());
        } catch (IOException unreadable) {
            throw new AssertionError(unreadable);
        }
    }

    @Test
    void fieldThatAGeneratedClassLacks_andAWholeRecord_failDeployment() {
        assertThat(KEYS.problems("generated", "#{event.nmae}"))
                .singleElement()
                .asString()
                .contains("names 'nmae'", "#{event.name}");
        assertThat(KEYS.problems("avro", "#{event}"))
                .singleElement()
                .asString()
                .contains("name the properties that identify it");
    }
}
