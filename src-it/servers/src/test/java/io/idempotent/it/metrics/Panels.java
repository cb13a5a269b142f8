// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.metrics;

import java.io.StringReader;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import jakarta.json.Json;
import jakarta.json.JsonObject;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The panels of a Grafana dashboard.
 *
 * @param queries the query of each panel by the panel's title
 */
record Panels(Map<String, String> queries) {
    /** Reads each panel's query, and fills in the variables as Grafana does. */
    static Panels parse(String json) {
        JsonObject dashboard = Json.createReader(new StringReader(json)).readObject();
        Map<String, String> queries = new HashMap<>();
        for (JsonObject panel : dashboard.getJsonArray("panels").getValuesAs(JsonObject.class)) {
            assertThat(panel.getJsonArray("targets")).hasSize(1);
            String query = panel.getJsonArray("targets").getJsonObject(0).getString("expr");
            queries.put(
                    panel.getString("title"),
                    query.replace("$operation", ".*").replaceAll("\\$__(range|rate_interval)", "10m"));
        }
        return new Panels(queries);
    }

    String query(String title) {
        return Objects.requireNonNull(queries.get(title), title);
    }
}
