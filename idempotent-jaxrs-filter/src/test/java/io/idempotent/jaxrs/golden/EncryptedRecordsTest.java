// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.golden;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import jakarta.json.JsonObject;

import io.idempotent.jaxrs.fixtures.GoldenServer;
import io.idempotent.jaxrs.fixtures.OneRuntime;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Whether a key encrypts its record changes no response, even if that changes between a request and its retry. */
@OneRuntime
class EncryptedRecordsTest {
    private static final String RELEASE = "2.0.0";

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"H2, true, false", "POSTGRESQL, false, false", "MARIADB, false, true", "REDIS, false, true"})
    void retries_getTheResponsesOfTheLastRelease(Store store, boolean showsKeysFirst, boolean showsKeysLater)
            throws Exception {
        Optional<String> database = store.newDatabase();
        List<JsonObject> retries = withHeaderKeys(store, "later-requests.jsonl");
        assertThat(retries).hasSizeGreaterThan(20);

        try (RedisProcess redis = RedisProcess.started()) {
            try (GoldenServer first = store.start(RELEASE, database, redis, showingKeys(showsKeysFirst))) {
                for (JsonObject exchange : withHeaderKeys(store, "first-requests.jsonl")) {
                    requestOf(exchange).sendTo(first);
                }
            }
            try (GoldenServer later = store.start(RELEASE, database, redis, showingKeys(showsKeysLater))) {
                for (JsonObject exchange : retries) {
                    assertThat(statusAndRuns(requestOf(exchange).sendTo(later)))
                            .as("%s", requestOf(exchange))
                            .isEqualTo(statusAndRuns(exchange.getJsonObject("response")));
                }
            }
        }
    }

    private static Map<String, String> showingKeys(boolean shows) {
        return Map.of("idempotent.records.show-keys", String.valueOf(shows));
    }

    /** Tokens are left out, because another installation has signed them. So are the calls that were left running. */
    private static List<JsonObject> withHeaderKeys(Store store, String file) throws Exception {
        return GoldenFiles.read(store.directory(RELEASE).resolve(file)).stream()
                .filter(exchange -> !requestOf(exchange).path().equals("orders/checkout"))
                .filter(exchange -> !requestOf(exchange)
                        .headers()
                        .getOrDefault(Request.KEY, "unsent")
                        .equals("unsent"))
                .toList();
    }

    private static Request requestOf(JsonObject exchange) {
        return Request.of(exchange.getJsonObject("request"));
    }

    private static String statusAndRuns(JsonObject response) {
        return response.getInt("status") + " after " + response.getInt("runs") + " runs";
    }
}
