// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.metrics;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import jakarta.json.Json;

import io.idempotent.testing.Page;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Prometheus' {@code promtool} evaluates the panels that count calls, on histories that would take {@link AlertsIT} hours
 * to stage. A history has one sample a minute: {@code 1x9} is ten times 1, {@code _x9} is nine minutes without a sample,
 * and {@code stale} ends a series. The panels show the last ten minutes before minute 60.
 */
@Tag("slow")
class PanelsIT {
    private static final Map<String, String> OUTCOME_OF_PANEL = Map.of(
            "Calls a minute", "executed",
            "Duplicates a minute", "replayed",
            "Duplicates stopped", "replayed",
            "Trouble a minute", "lease_lost");

    private static final String TEST = """
              - interval: 1m
                input_series:
                  - { series: 'idempotent_calls_waiting{job="shop", instance="a"}', values: %s }
                  - { series: 'idempotent_calls_waiting{job="shop", instance="b"}', values: 0x60 }
                  - series: 'idempotent_call_duration_%s_count{job="shop", instance="a", idempotent_operation="pay", idempotent_outcome="%s"}'
                    values: %s
                promql_expr_test:
                  - { eval_time: 60m, expr: %s, exp_samples: [{ labels: '{}', value: %d }] }
            """;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # history                               | the node's gauge      | the count of calls        | calls shown
            the first call                          | 0x60                  | _x55 1x5                  | 1
            the first calls, in the latest scrape   | 0x60                  | _x60 3                    | 3
            calls before the node's first scrape    | _x55 0x5              | _x55 3x5                  | 3
            a first call and later ones             | 0x60                  | _x52 1x3 4x4              | 4
            a first call, and then the node dies    | 0x56 stale            | _x55 1x1 stale            | 1
            the same count again after a restart    | 0x52 stale 0x6        | 1x52 stale _x2 1x4        | 1
            a first call that is older              | 0x60                  | _x45 1x15                 | 0
            steady traffic                          | 0x60                  | 100+6x60                  | 60
            a failed scrape                         | 0x54 stale 0x4        | 900x54 stale 900x4        | 0
            scrapes that failed for half an hour    | 0x24 stale _x29 0x5   | 900x24 stale _x29 900x5   | 0
            a restart without a call after it       | 0x54 stale 0x4        | 900x54 stale              | 0
            """)
    void eachCall_isShownOnce(String history, String gauge, String counts, int calls, @TempDir Path folder)
            throws IOException, InterruptedException {
        assumeTrue(Prometheus.isInstalled(), "Prometheus is not installed");
        Panels panels = Panels.parse(Page.source("docs/grafana.json"));
        StringBuilder tests = new StringBuilder("tests:\n");
        OUTCOME_OF_PANEL.forEach((title, outcome) -> {
            String query = title.endsWith("a minute") ? panels.countCalls(title) : "round(" + panels.query(title) + ")";
            for (String unit : List.of("seconds", "milliseconds")) {
                tests.append(TEST.formatted(gauge, unit, outcome, counts, Json.createValue(query), calls));
            }
        });
        Path file = Files.writeString(folder.resolve("panels.yml"), tests);

        Process promtool = new ProcessBuilder("promtool", "test", "rules", file.toString())
                .redirectErrorStream(true)
                .start();
        String report = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(promtool.waitFor()).as("%s: %s", history, report).isZero();
    }
}
