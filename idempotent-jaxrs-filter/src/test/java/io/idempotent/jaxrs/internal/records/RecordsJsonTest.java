// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.records;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.Collections;
import java.util.List;
import java.util.Map;

import jakarta.json.Json;

import io.idempotent.KeyPart;
import io.idempotent.spi.Monitoring;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** What operators write as a key, and what they are shown. */
class RecordsJsonTest {
    private static List<Object> meanings(String text) {
        return RecordsJson.keys(Json.createArrayBuilder().add(text).build()).stream()
                .map(key -> key[0] instanceof KeyPart part && part.isAnyLength() ? part.value() : key[0])
                .toList();
    }

    @Test
    void text_isAlsoWhatItCanBeReadAs() {
        assertThat(meanings("order-17")).containsExactly("order-17");
        assertThat(meanings("17")).containsExactly("17", new BigDecimal(17));
        assertThat(meanings("true")).containsExactly("true", true);
        assertThat(meanings("2026-12")).containsExactly("2026-12", YearMonth.of(2026, 12));
        assertThat(meanings("2026-12-18T18:00"))
                .containsExactly("2026-12-18T18:00", LocalDateTime.of(2026, 12, 18, 18, 0));
    }

    @Test
    void degradedDatabase_isExplainedByItsTenants() {
        Monitoring monitoring = new Monitoring() {
            @Override
            public Map<String, State> stores() {
                return Map.of("database", State.DEGRADED);
            }

            @Override
            public List<InDoubt> inDoubt() {
                return List.of();
            }

            @Override
            public List<Minute> lastHour() {
                return List.of();
            }
        };

        assertThat(RecordsJson.of(monitoring, List.of(), Instant.EPOCH)
                        .getJsonArray("stores")
                        .getJsonObject(0)
                        .getString("note"))
                .contains("tenants", "records are missing");
    }

    private static List<Object[]> keysOfNumbers(int parts) {
        return RecordsJson.keys(
                Json.createArrayBuilder(Collections.nCopies(parts, "7")).build());
    }

    @Test
    void everyReadingOfAKey_isTried_orTheKeyIsRejected() {
        assertThat(keysOfNumbers(10))
                .hasSize(1024)
                .contains(Collections.nCopies(10, new BigDecimal(7)).toArray());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> keysOfNumbers(11))
                .withMessageContaining("IdempotencyRecords.find");
    }
}
