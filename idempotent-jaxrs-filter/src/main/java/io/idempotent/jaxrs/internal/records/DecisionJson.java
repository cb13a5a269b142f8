// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.records;

import java.io.StringReader;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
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

    /** Returns a document with the result as an indented string, because JavaScript would round its long numbers. */
    public static JsonObject ofPreview(String result) {
        StringWriter indented = new StringWriter();
        try (JsonReader reader = ProblemDocument.JSON.createReader(new StringReader(result));
                JsonWriter writer = ProblemDocument.JSON
                        .createWriterFactory(Map.of(JsonGenerator.PRETTY_PRINTING, true))
                        .createWriter(indented)) {
            writer.write(reader.readValue());
        }
        return ProblemDocument.JSON
                .createObjectBuilder()
                .add("replay", indented.toString().strip())
                .build();
    }
}
