// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.records;

import java.io.StringReader;

import jakarta.json.Json;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The preview of a result has no null field that the operator has omitted. */
class DecisionJsonTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                  | {"id": null, "count": 0}                     | {"count": 0}
            {"id": null}        | {"id": null, "name": null}                   | {"id": null}
            {"lines": [{}]}     | {"lines": [{"id": null}], "to": {"a": null}} | {"lines": [{}], "to": {}}
            [null]              | [null]                                       | [null]
            """)
    void preview_leavesOutTheNullsThatReadingHasAdded(String entered, String read, String shown) {
        assertThat(parse(DecisionJson.ofPreview(read, parse(entered)).getString("replay")))
                .isEqualTo(parse(shown));
    }

    private static JsonValue parse(String json) {
        try (JsonReader reader = Json.createReader(new StringReader(json))) {
            return reader.readValue();
        }
    }
}
