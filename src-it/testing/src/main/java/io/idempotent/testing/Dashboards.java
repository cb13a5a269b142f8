// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Compares the queries of the dashboard and the alerts with what Prometheus scrapes. */
public final class Dashboards {
    private static final Pattern NAME = Pattern.compile("\\bidempotent_\\w+");
    private static final Pattern QUERY = Pattern.compile("\"expr\": .*|label_values.*|(?s:expr: .*?labels:)");
    private static final Pattern BUCKET = Pattern.compile("idempotent_call_duration_seconds_bucket.*\\ble=\"([\\d.]+)");
    private static final String SECONDS = "idempotent_call_duration_seconds_";
    private static final String MILLISECONDS = "idempotent_call_duration_milliseconds_";
    private static final Set<String> LABELS =
            Set.of("idempotent_operation", "idempotent_outcome", "idempotent_answer", "idempotent_datasource");
    private static final Pattern OF_MICROPROFILE = Pattern.compile("idempotent_(application|call_buckets_total)");

    /** Queries read this gauge to see whether a node reports. It has none of the {@link #LABELS}. */
    private static final String PER_NODE = "idempotent_calls_waiting";

    /** The text after this is a query of its own, which tells a zero from missing data. */
    private static final Pattern FALLBACK = Pattern.compile(" or \\(0 \\* | unless on \\(\\) ");

    private Dashboards() {}

    /** Asserts that each queried metric has a sample with the labels of its query, and that the buckets are there. */
    public static void assertServedBy(String scraped) throws IOException {
        for (String file : List.of("grafana.json", "alerts.yml")) {
            List<MatchResult> queries =
                    QUERY.matcher(Page.source("docs/" + file)).results().toList();
            assertFalse(queries.isEmpty(), file);
            for (MatchResult query : queries) {
                assertAsksForBothUnits(query.group());
                FALLBACK.splitAsStream(withCommonNames(query.group())).forEach(part -> assertServed(part, scraped));
            }
        }
        assertEquals(
                List.of(0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1.0, 2.5, 5.0, 7.5, 10.0),
                BUCKET.matcher(scraped)
                        .results()
                        .map(bucket -> Double.valueOf(bucket.group(1)))
                        .distinct()
                        .toList());
    }

    /**
     * Replaces the name that Micrometer's OTLP registry gives the duration of calls with the name that others give it, and
     * removes the names that only MicroProfile Metrics has.
     */
    public static String withCommonNames(String queries) {
        return OF_MICROPROFILE.matcher(queries.replace(MILLISECONDS, SECONDS)).replaceAll("");
    }

    /** Asserts that a query selects the same series in both units, and converts a quantile of milliseconds to seconds. */
    private static void assertAsksForBothUnits(String query) {
        assertEquals(selectors(SECONDS, query), selectors(MILLISECONDS, query), query);
        assertEquals(query.contains(MILLISECONDS + "bucket"), query.contains(") / 1000"), query);
    }

    /** Returns the suffix, the labels and the range that follow each occurrence of a name. */
    private static List<String> selectors(String name, String query) {
        return Pattern.compile(name + "(\\w+(?:\\{.*?})?(?:\\[.*?])?)")
                .matcher(query)
                .results()
                .map(selector -> selector.group(1))
                .toList();
    }

    private static void assertServed(String query, String scraped) {
        List<String> labels = names(query).filter(LABELS::contains).toList();
        for (String metric : names(query).filter(name -> !LABELS.contains(name)).toList()) {
            assertTrue(
                    scraped.lines()
                            .filter(line -> line.matches(metric + "[{ ].*"))
                            .anyMatch(sample -> metric.equals(PER_NODE)
                                    || names(sample).toList().containsAll(labels)),
                    () -> "No " + metric + labels + " in " + scraped);
        }
    }

    private static Stream<String> names(String text) {
        return NAME.matcher(text).results().map(MatchResult::group);
    }
}
