// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse;

import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;

import io.idempotent.it.warehouse.Checker.Fault;
import io.idempotent.it.warehouse.Checker.Finding;

/** The traffic of one seed to one edition. */
final class Run {
    private static final int FINDINGS_SHOWN = 3;

    /** What happens besides the traffic. */
    enum Phase {
        /** The nodes load their classes. The report leaves this phase out. */
        WARM_UP,
        CALM,
        /** A node and the database are killed. */
        CRASH
    }

    /** What the clients have seen, and what the checker has found. */
    record Result(Edition edition, Phase phase, long seed, List<Delivery> deliveries, List<Finding> findings) {
        List<Try> tries() {
            return deliveries.stream()
                    .flatMap(delivery -> delivery.tries().stream())
                    .sorted(Comparator.comparingLong(Try::sentAt))
                    .toList();
        }

        List<Fault> faults() {
            return findings.stream().map(Finding::fault).distinct().sorted().toList();
        }

        /** Returns the first findings of each fault. */
        String describeFindings() {
            return faults().stream()
                    .flatMap(fault -> findings.stream()
                            .filter(one -> one.fault() == fault)
                            .limit(FINDINGS_SHOWN))
                    .map(Finding::toString)
                    .collect(Collectors.joining("\n", this + "\n", ""));
        }

        @Override
        public String toString() {
            Map<Fault, Long> counts = findings.stream()
                    .collect(Collectors.groupingBy(Finding::fault, TreeMap::new, Collectors.counting()));
            return "%s, seed %d, %s: %d requests, %s"
                    .formatted(edition, seed, phase, deliveries.size(), findings.isEmpty() ? "no fault" : counts);
        }
    }

    private final Edition edition;
    private final Phase phase;
    private final long seed;
    private final String databaseUrl;
    private final String name;
    private final Traffic traffic;

    /** Starts the traffic. */
    Run(Cluster cluster, Edition edition, Phase phase, long seed) throws SQLException {
        this.edition = edition;
        this.phase = phase;
        this.seed = seed;
        this.databaseUrl = cluster.databaseUrl(edition);
        this.name = "p" + phase.ordinal() + "s" + seed + "-";
        Client client = new Client(node -> cluster.address(edition, node), edition.hasTokenEndpoint());
        this.traffic = new Traffic(name, seed, edition.kinds(), client);
        Tables.addArticles(databaseUrl, traffic.articles());
        traffic.start();
    }

    Traffic traffic() {
        return traffic;
    }

    Result stopAndCheck() throws InterruptedException, ExecutionException, SQLException {
        List<Delivery> deliveries = traffic.stop();
        List<Finding> findings = Checker.check(deliveries, Tables.read(databaseUrl, name), phase == Phase.CRASH);
        return new Result(edition, phase, seed, deliveries, findings);
    }
}
