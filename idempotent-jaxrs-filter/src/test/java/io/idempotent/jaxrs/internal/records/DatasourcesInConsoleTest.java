// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.records;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import jakarta.json.JsonObject;

import io.idempotent.IdempotencyRecord;
import io.idempotent.spi.Monitoring;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The console's documents if operations name datasources. */
class DatasourcesInConsoleTest {

    @Test
    void record_namesItsDatasource() {
        IdempotencyRecord stored = new IdempotencyRecord(
                "1~~bG9hbnM",
                "lend",
                Optional.empty(),
                IdempotencyRecord.State.RUNNING,
                Instant.EPOCH,
                1,
                Optional.empty(),
                0,
                Optional.empty());

        assertThat(RecordsJson.of(List.of(stored)).toString()).contains("\"datasource\":\"loans\"");
    }

    @Test
    void outageOfOneDatasource_leavesTheCountOfTheOthers() {
        JsonObject status = RecordsJson.of(
                new Monitoring() {
                    @Override
                    public Map<String, State> stores() {
                        return Map.of(
                                "database", State.DEGRADED, "database:books", State.UP, "database:loans", State.DOWN);
                    }

                    @Override
                    public List<InDoubt> inDoubt() {
                        return List.of(new InDoubt("shelve", 2, Instant.EPOCH));
                    }

                    @Override
                    public List<Minute> lastHour() {
                        return List.of();
                    }
                },
                List.of(),
                Instant.EPOCH);

        assertThat(status.getJsonObject("inDoubt").getInt("count")).isEqualTo(2);
        assertThat(status.getJsonArray("stores").toString())
                .contains("Some datasources cannot be used", "The calls of its operations are rejected")
                .doesNotContain("tenant");
    }
}
