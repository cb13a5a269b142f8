// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.idempotent.it.warehouse.Run.Phase;
import io.idempotent.it.warehouse.Run.Result;
import io.idempotent.it.warehouse.Try.Outcome;
import io.idempotent.it.warehouse.app.Kind;

/** Shows how each kind of request has fared on each edition. People read it; no test asserts its figures. */
final class Report {
    private static final String INTRODUCTION = """
            # The warehouse

            The tables cover the phase without crashes. *Rejected* is the share of tries that were skipped, rejected or
            failed, without the rollbacks that a client has asked for. It includes duplicates of a running call. The times
            of a request include its retries, each of which follows a pause of one second.
            """;

    private static final String HEAD = """
            | kind | build | requests | rejected | median ms | slowest ms | rejections |
            |---|---|--:|--:|--:|--:|---|
            """;

    private Report() {}

    static String of(List<Result> results) {
        StringBuilder report = new StringBuilder(INTRODUCTION);
        List<Result> calm =
                results.stream().filter(result -> result.phase() == Phase.CALM).toList();
        List<Edition> editions = calm.stream().map(Result::edition).distinct().toList();
        for (String database :
                editions.stream().map(Edition::databaseName).distinct().toList()) {
            report.append("\n## ").append(database).append("\n\n").append(HEAD);
            for (Kind kind : Kind.values()) {
                editions.stream()
                        .filter(edition -> edition.databaseName().equals(database))
                        .forEach(edition -> report.append(describe(kind, edition, calm)));
            }
        }
        report.append("\n## Runs\n\n");
        results.forEach(result -> report.append("- ").append(result).append('\n'));
        return report.toString();
    }

    private static String describe(Kind kind, Edition edition, List<Result> results) {
        List<Delivery> deliveries = results.stream()
                .filter(result -> result.edition().equals(edition))
                .flatMap(result -> result.deliveries().stream())
                .filter(delivery -> delivery.kind() == kind)
                .toList();
        if (deliveries.isEmpty()) {
            return "";
        }
        List<Long> millis = deliveries.stream()
                .map(delivery -> delivery.length().toMillis())
                .sorted()
                .toList();
        List<Try> tries = deliveries.stream()
                .flatMap(delivery -> delivery.tries().stream())
                .toList();
        Map<Outcome, Long> rejections = tries.stream()
                .filter(one -> one.isTurnedAway() || one.outcome() == Outcome.FAILED)
                .collect(Collectors.groupingBy(Try::outcome, TreeMap::new, Collectors.counting()));
        long rejected = rejections.values().stream().mapToLong(Long::longValue).sum();
        return String.format(
                Locale.ROOT,
                "| %s | %s | %d | %.1f %% | %d | %d | %s |%n",
                kind,
                edition.build(),
                deliveries.size(),
                100.0 * rejected / tries.size(),
                millis.get(millis.size() / 2),
                millis.get(millis.size() - 1),
                rejections.isEmpty() ? "" : rejections);
    }
}
