// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.golden;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import jakarta.json.JsonObject;

import io.idempotent.jaxrs.fixtures.GoldenServer;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node of 1.9.1 compares only the first fingerprint of a request. So each body must leave the one that it left then,
 * or such a node would reject an identical retry.
 */
@Tag("smoke")
class WrittenBodyFingerprintsTest {
    private static final String RELEASE = "1.9.1-bodies";
    private static final Path DIRECTORY = Store.H2.directory(RELEASE);

    private static List<JsonObject> importsThen;
    private static List<JsonObject> importsNow;

    @BeforeAll
    static void repeatTheImports() throws Exception {
        importsThen = imports(GoldenFiles.read(DIRECTORY.resolve("rows.jsonl")));
        Optional<String> database = Store.H2.newDatabase();
        try (RedisProcess redis = RedisProcess.started();
                GoldenServer server = Store.H2.start(RELEASE, database, redis, WrittenFormatsTest.READABLE)) {
            for (JsonObject exchange : GoldenFiles.read(DIRECTORY.resolve("first-requests.jsonl"))) {
                Request request = Request.of(exchange.getJsonObject("request"));
                if (request.path().startsWith("imports/")) {
                    request.sendTo(server);
                }
            }
            importsNow = imports(Rows.dump(database.orElseThrow()));
        }
    }

    @Test
    void firstFingerprints_areUnchanged() {
        assertThat(importsThen).hasSize(28);
        assertThat(byRecord(importsNow, "fingerprint")).isEqualTo(byRecord(importsThen, "fingerprint"));
    }

    @Test
    void secondFingerprint_isWrittenOnlyIfTheFirstHashesTheBytesOfValues() {
        assertThat(byRecord(importsNow, "fingerprint_by_name"))
                .containsOnlyKeys(
                        "import-whole marked",
                        "import-whole marked-utf-16le",
                        "import-whole json-70000",
                        "import-whole json-1100000",
                        "import-whole form-70000",
                        "import-whole form-1100000",
                        "import-stamped marked",
                        "import-stamped marked-utf-16le",
                        "import-stamped json-1100000");
    }

    private static List<JsonObject> imports(List<JsonObject> rows) {
        return rows.stream()
                .map(row -> row.getJsonObject("columns"))
                .filter(columns -> columns.getString("operation", "").startsWith("import-"))
                .toList();
    }

    private static Map<String, String> byRecord(List<JsonObject> rows, String column) {
        return rows.stream()
                .filter(columns -> columns.containsKey(column))
                .collect(Collectors.toMap(
                        columns -> columns.getString("operation") + " " + columns.getString("key_text"),
                        columns -> columns.getJsonObject(column).getString("hex")));
    }
}
