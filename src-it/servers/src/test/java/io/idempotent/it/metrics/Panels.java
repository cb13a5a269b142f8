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
    /** Reads each panel's query, and fills in the variables as Grafana does for all operations and ten minutes. */
    static Panels parse(String json) {
        return parse(json, ".*");
    }

    /** Reads each panel's query as it is after a user has selected one operation. */
    static Panels parse(String json, String operation) {
        JsonObject dashboard = Json.createReader(new StringReader(json)).readObject();
        Map<String, String> queries = new HashMap<>();
        for (JsonObject panel : dashboard.getJsonArray("panels").getValuesAs(JsonObject.class)) {
            assertThat(panel.getJsonArray("targets")).hasSize(1);
            String query = panel.getJsonArray("targets").getJsonObject(0).getString("expr");
            queries.put(
                    panel.getString("title"),
                    query.replace("$operation", operation).replaceAll("\\$__(range|rate_interval)", "10m"));
        }
        return new Panels(queries);
    }

    String query(String title) {
        return Objects.requireNonNull(queries.get(title), title);
    }

    /** Returns a query for the number of calls in the ten minutes, from a panel that shows calls a minute. */
    String countCalls(String title) {
        return "round(10 * sum(" + query(title) + "))";
    }
}
