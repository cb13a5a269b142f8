// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.records;

import java.io.StringReader;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;

import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import jakarta.json.JsonWriter;
import jakarta.json.stream.JsonGenerator;

import io.idempotent.internal.operator.CurrentCall;
import io.idempotent.jaxrs.internal.problem.ProblemDocument;

/** Writes what an operator sees before a decision: the call as it is now, and the result that a retry would get. */
public final class DecisionJson {
    private DecisionJson() {}

    /** Returns the JSON document of a record, with the actions that its state allows. */
    public static JsonObject of(CurrentCall call) {
        List<String> actions =
                call.actions().stream().sorted().map(RecordsJson::word).toList();
        JsonObjectBuilder json = ProblemDocument.JSON
                .createObjectBuilder(RecordsJson.of(call.details()))
                .add("actions", ProblemDocument.JSON.createArrayBuilder(actions));
        call.resultForm().ifPresent(form -> json.add("resultForm", form));
        return json.build();
    }

    /**
     * Returns a document with the result as an indented string, because JavaScript would round its long numbers.
     *
     * @param result the result as the library has read it, with all its fields
     * @param entered the result as the operator has entered it
     */
    public static JsonObject ofPreview(String result, JsonValue entered) {
        StringWriter indented = new StringWriter();
        try (JsonReader reader = ProblemDocument.JSON.createReader(new StringReader(result));
                JsonWriter writer = ProblemDocument.JSON
                        .createWriterFactory(Map.of(JsonGenerator.PRETTY_PRINTING, true))
                        .createWriter(indented)) {
            writer.write(withoutAddedNulls(reader.readValue(), entered));
        }
        return ProblemDocument.JSON
                .createObjectBuilder()
                .add("replay", indented.toString().strip())
                .build();
    }

    /** Leaves out the null fields that the operator has omitted, because JSON-B leaves them out of a response by default. */
    private static JsonValue withoutAddedNulls(JsonValue read, JsonValue entered) {
        return switch (read) {
            case JsonObject object ->
                ofObject(object, entered instanceof JsonObject given ? given : JsonValue.EMPTY_JSON_OBJECT);
            case JsonArray array ->
                ofArray(array, entered instanceof JsonArray given ? given : JsonValue.EMPTY_JSON_ARRAY);
            default -> read;
        };
    }

    private static JsonObject ofObject(JsonObject read, JsonObject entered) {
        JsonObjectBuilder shown = ProblemDocument.JSON.createObjectBuilder();
        read.forEach((name, value) -> {
            if (entered.containsKey(name) || value.getValueType() != JsonValue.ValueType.NULL) {
                shown.add(name, withoutAddedNulls(value, entered.getOrDefault(name, JsonValue.NULL)));
            }
        });
        return shown.build();
    }

    private static JsonArray ofArray(JsonArray read, JsonArray entered) {
        JsonArrayBuilder shown = ProblemDocument.JSON.createArrayBuilder();
        for (int index = 0; index < read.size(); index++) {
            shown.add(withoutAddedNulls(read.get(index), index < entered.size() ? entered.get(index) : JsonValue.NULL));
        }
        return shown.build();
    }
}
