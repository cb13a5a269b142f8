// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.datasource;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.support.settings.SettingsReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class DatasourceStatusTest {

    @ParameterizedTest
    @CsvSource({"1h, false, PT1H", "1h, true, PT10S", "1s, true, PT1S"})
    void probes_areAsRareAsTheScans_unlessMicroProfileMetricsIsEnabled(String scans, String enabled, Duration probes) {
        Map<String, String> values =
                Map.of("idempotent.reconcile.interval", scans, "idempotent.microprofile-metrics.enabled", enabled);
        Settings settings = SettingsReader.read(name -> Optional.ofNullable(values.get(name)));

        assertThat(DatasourceStatus.chooseInterval(settings)).isEqualTo(probes);
    }
}
