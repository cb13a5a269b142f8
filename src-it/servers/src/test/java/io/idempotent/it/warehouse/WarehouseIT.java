// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.it.warehouse.Checker.Fault;
import io.idempotent.it.warehouse.Run.Phase;
import io.idempotent.it.warehouse.Run.Result;
import io.idempotent.it.warehouse.Try.Outcome;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Isolated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

/**
 * Runs the warehouse on two Payara nodes, first in calm and then through crashes. All seeds and editions share one
 * start of the cluster. {@code docs/internals/evidence.md} explains the system properties.
 */
@Tag("nightly")
@Isolated("The report compares times")
class WarehouseIT {
    private static final int WARM_UP_STEPS = 60;
    private static final int STEPS_BETWEEN_CRASHES = 80;
    private static final Path REPORTS = Path.of("target/warehouse");

    private final List<Long> seeds = read("seeds", "1").map(Long::valueOf).toList();
    private final int steps = Integer.getInteger("warehouse.seconds", 15) * Traffic.STEPS_PER_SECOND;
    private final List<Edition> editions = Stream.concat(
                    read("mariadb", "unannotated,previous,current,redis,volatile,redis-alone,defaults")
                            .map(build -> new Edition(TestDatabase.MARIADB, build)),
                    read("postgresql", "previous,current").map(build -> new Edition(TestDatabase.POSTGRESQL, build)))
            .filter(edition -> edition.database().isWanted())
            .toList();
    private final List<Edition> underTest =
            editions.stream().filter(Edition::isUnderTest).toList();
    private final List<Result> results = new ArrayList<>();
    private final Cluster cluster = new Cluster();

    private static Stream<String> read(String property, String fallback) {
        return Stream.of(System.getProperty("warehouse." + property, fallback).split(",", -1))
                .filter(value -> !value.isEmpty());
    }

    @TestFactory
    List<DynamicTest> warehouse() throws Exception {
        cluster.start(editions);
        List<DynamicTest> tests = new ArrayList<>();
        for (Edition edition : editions) {
            tests.add(dynamicTest(edition + " warms up", () -> warmUp(edition)));
        }
        for (long seed : seeds) {
            for (Edition edition : editions) {
                tests.add(dynamicTest(edition + ", seed " + seed, () -> runInCalm(edition, seed)));
            }
        }
        for (Edition edition : editions) {
            if (edition.build().equals(Edition.UNANNOTATED)) {
                tests.add(dynamicTest(edition + " fails", () -> failWithoutAnnotations(edition)));
            }
        }
        for (long seed : underTest.isEmpty() ? List.<Long>of() : seeds) {
            tests.add(dynamicTest("crashes, seed " + seed, () -> runThroughCrashes(seed)));
        }
        return tests;
    }

    private void warmUp(Edition edition) throws Exception {
        Run run = new Run(cluster, edition, Phase.WARM_UP, 0);
        Traffic.awaitSteps(List.of(run.traffic()), WARM_UP_STEPS);
        judge(List.of(finish(run)));
    }

    private void runInCalm(Edition edition, long seed) throws Exception {
        Run run = new Run(cluster, edition, Phase.CALM, seed);
        Traffic.awaitSteps(List.of(run.traffic()), steps);
        Result result = finish(run);

        judge(List.of(result));
        assertThat(result.deliveries())
                .as("The acknowledged requests of %s", result)
                .filteredOn(delivery -> delivery.last().isAcknowledged())
                .map(Delivery::kind)
                .containsAll(edition.kinds());
        if (edition.hasRedisBesideDatabase()) {
            assertThat(cluster.hasRecordsInRedis(edition)).as("Redis is in use").isTrue();
        }
    }

    /** The editions share the crashes, because a node takes long to start. */
    private void runThroughCrashes(long seed) throws Exception {
        cluster.restoreNode(underTest);
        List<Run> runs = new ArrayList<>();
        for (Edition edition : underTest) {
            runs.add(new Run(cluster, edition, Phase.CRASH, seed));
        }
        List<Traffic> traffic = runs.stream().map(Run::traffic).toList();
        Traffic.awaitSteps(traffic, STEPS_BETWEEN_CRASHES);
        cluster.killNode();
        Traffic.awaitSteps(traffic, STEPS_BETWEEN_CRASHES);
        cluster.crashDatabases();
        Traffic.awaitSteps(traffic, STEPS_BETWEEN_CRASHES);

        List<Result> ended = new ArrayList<>();
        for (Run run : runs) {
            ended.add(finish(run));
        }
        judge(ended);
        assertThat(ended)
                .as("The crashes have hit each edition's calls")
                .allMatch(result -> result.tries().stream().anyMatch(one -> one.outcome() == Outcome.FAILED));
    }

    private void failWithoutAnnotations(Edition edition) {
        assertThat(faultsOf(edition))
                .contains(Fault.APPLIED_TWICE, Fault.UNEQUAL_REPLAY, Fault.OVERLAP, Fault.LOST_UPDATE);
    }

    private List<Fault> faultsOf(Edition edition) {
        return results.stream()
                .filter(result -> result.edition().equals(edition))
                .flatMap(result -> result.faults().stream())
                .toList();
    }

    /** Checks a run, and writes its findings, all its tries, and the report so far. */
    private Result finish(Run run) throws Exception {
        Result result = run.stopAndCheck();
        results.add(result);
        String tries = result.tries().stream().map(Try::toString).collect(Collectors.joining("\n"));
        Files.createDirectories(REPORTS);
        String file = "%s-%d-%s.txt".formatted(result.edition(), result.seed(), result.phase());
        Files.writeString(REPORTS.resolve(file), result.describeFindings() + "\n\n" + tries);
        Files.writeString(REPORTS.resolve("report.md"), Report.of(results));
        return result;
    }

    private static void judge(List<Result> ended) {
        assertThat(ended)
                .filteredOn(result ->
                        result.edition().isUnderTest() && !result.findings().isEmpty())
                .map(Result::describeFindings)
                .isEmpty();
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }
}
