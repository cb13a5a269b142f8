// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.crash;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.idempotent.it.crash.node.CommitPointVariant;
import io.idempotent.it.crash.node.Point;
import io.idempotent.testing.Soak;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Kills a node, or Redis, or stops a node beyond its lease, while requests stand at a named point; then looks at the
 * ledger. With a library that is broken on purpose the same must end in doubled bookings.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Isolated("Its leases are short, so the nodes need the machine for themselves")
class CrashIT {
    private static final int NOTIFICATIONS = 100;
    private static final int TIMES = Soak.length(3, 5);

    private final Report report = new Report(Path.of(System.getProperty("crash.report")));
    private final Cluster cluster = Cluster.start();
    private int rounds;

    @AfterAll
    void end() {
        cluster.close();
    }

    @BeforeEach
    void awaitBothNodes() {
        cluster.awaitBoth();
        cluster.gatekeeper().calm();
    }

    @Tag("nightly")
    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("kills")
    void killedNode_leavesNothingDoubledAndNothingLost(String resource, List<Point> points) throws Exception {
        assertRight(round(
                "kill -9 of a node with requests to " + resource + " " + points,
                CommitPointVariant.AS_IT_IS,
                new Traffic.Plan(resource, nextChannel(), NOTIFICATIONS * Math.min(points.size(), 2), TIMES),
                round -> round.killNodeAt(points)));
    }

    /**
     * Each kill costs the start of a server, so the points within a transaction or around a remote call share one. The
     * points after Redis cannot, because a request that is held there soon times out.
     */
    static Stream<Arguments> kills() {
        return Stream.of(
                        oneKill("callbacks", Point.AFTER_REDIS_ACQUIRE),
                        oneKill("callbacks", Point.BEFORE_RESPONSE),
                        oneKill("joined/callbacks", Point.BEFORE_COMMIT, Point.AFTER_COMMIT),
                        oneKill("claimed/callbacks", Point.BEFORE_COMMIT, Point.AFTER_COMMIT),
                        oneKill("remote", Point.BEFORE_REMOTE_CALL, Point.AFTER_REMOTE_CALL))
                .flatMap(kills -> kills);
    }

    @Tag("smoke")
    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("killsAroundTheCommit")
    void nodeKilledAroundTheCommit_leavesNothingDoubledAndNothingLost(String resource, List<Point> points)
            throws Exception {
        killedNode_leavesNothingDoubledAndNothingLost(resource, points);
    }

    static Stream<Arguments> killsAroundTheCommit() {
        return oneKill("callbacks", Point.IN_METHOD, Point.BEFORE_COMMIT, Point.AFTER_COMMIT);
    }

    /** With {@code -Dsoak}, each point has a kill of its own. */
    private static Stream<Arguments> oneKill(String resource, Point... points) {
        return Soak.length(Stream.of(List.of(points)), Stream.of(points).map(List::of))
                .map(held -> Arguments.of(resource, held));
    }

    @Tag("nightly")
    @Test
    void nodeKilledAfterSingleReservations_leavesNothingDoubledAndNothingLost() throws Exception {
        assertRight(round(
                cluster.b(),
                "kill -9 of a node " + Point.AFTER_RESERVATION,
                CommitPointVariant.AS_IT_IS,
                callbacks(),
                round -> round.killNodeAt(List.of(Point.AFTER_RESERVATION))));
    }

    @Tag("nightly")
    @Test
    void nodeKilledAroundAGroupCommit_leavesNothingDoubledAndNothingLost() throws Exception {
        assertRight(round(
                cluster.a(),
                "kill -9 of a node " + List.of(Point.BEFORE_GROUP_COMMIT, Point.AFTER_GROUP_COMMIT),
                CommitPointVariant.AS_IT_IS,
                new Traffic.Plan("callbacks", nextChannel(), 4 * NOTIFICATIONS, TIMES),
                Round::killNodeWithGroups));
    }

    @Tag("nightly")
    @Test
    void nodeKilledDuringARenewal_leavesNothingDoubledAndNothingLost() throws Exception {
        assertRight(round(
                "kill -9 of a node " + Point.IN_RENEWAL, CommitPointVariant.AS_IT_IS, Round::killNodeDuringARenewal));
    }

    @Tag("nightly")
    @ParameterizedTest(name = "{0}")
    @EnumSource(names = {"AFTER_REDIS_ACQUIRE", "IN_METHOD", "AFTER_COMMIT", "BEFORE_RESPONSE"})
    void killedRedis_leavesNothingDoubledAndNothingLost(Point point) throws Exception {
        assertRight(round("kill -9 of Redis " + point, CommitPointVariant.AS_IT_IS, round -> round.killRedisAt(point)));
    }

    @Tag("nightly")
    @ParameterizedTest(name = "{0}")
    @EnumSource(names = {"IN_METHOD", "BEFORE_COMMIT_POINT"})
    void nodePausedBeyondItsLease_isOvertakenAndCommitsNothing(Point point) throws Exception {
        assertRight(
                round("kill -STOP of a node " + point, CommitPointVariant.AS_IT_IS, round -> round.stopNodeAt(point)));
    }

    @Tag("nightly")
    @Test
    void nodePausedWithItsCommitPointTaken_isNotOvertaken() throws Exception {
        assertRight(round(
                "kill -STOP of a node " + Point.BEFORE_COMMIT,
                CommitPointVariant.AS_IT_IS,
                Round::stopNodeBeforeCommit));
    }

    @Tag("nightly")
    @Test
    void nodeKilledDuringReconciliation_leavesNothingDoubledAndNothingLost() throws Exception {
        assertRight(round(
                "kill -9 of a node " + Point.IN_RECONCILIATION,
                CommitPointVariant.AS_IT_IS,
                remote(),
                Round::killNodeDuringReconciliation));
    }

    @Tag("nightly")
    @Test
    void nodeKilledWithoutFurtherTraffic_isReconciled() throws Exception {
        assertRight(round(
                "kill -9 of a node " + Point.AFTER_REMOTE_CALL + ", and no further traffic",
                CommitPointVariant.AS_IT_IS,
                new Traffic.Plan("remote", nextChannel(), Round.HELD, 1),
                Round::killNodeAndSendNothing));
    }

    @Tag("nightly")
    @Test
    void commitPointOutsideTheTransaction_doublesBookings() throws Exception {
        assertDoubled(round(
                "kill -9 of a node " + Point.AFTER_COMMIT,
                CommitPointVariant.OUTSIDE_TRANSACTION,
                round -> round.killNodeAt(List.of(Point.AFTER_COMMIT))));
    }

    @Tag("nightly")
    @Test
    void noOwnerCheck_doublesBookings() throws Exception {
        assertDoubled(round(
                "kill -STOP of a node " + Point.BEFORE_COMMIT_POINT,
                CommitPointVariant.WITHOUT_OWNER_CHECK,
                round -> round.stopNodeAt(Point.BEFORE_COMMIT_POINT)));
    }

    /** Runs last, because it uses up the standby. */
    @Tag("nightly")
    @Test
    @Order(Integer.MAX_VALUE)
    void failoverToALaggingStandby_booksEveryAcknowledgedRedelivery() throws Exception {
        assertRight(round(
                "kill -9 of the primary database " + Point.BEFORE_COMMIT + ", and promotion of a lagging standby",
                CommitPointVariant.AS_IT_IS,
                new Traffic.Plan("callbacks", nextChannel(), NOTIFICATIONS, 1),
                Round::failOver));
    }

    private Row round(String point, CommitPointVariant variant, Round.Fault fault) throws Exception {
        return round(point, variant, callbacks(), fault);
    }

    private Row round(String point, CommitPointVariant variant, Traffic.Plan plan, Round.Fault fault) throws Exception {
        return round(rounds % 2 == 0 ? cluster.a() : cluster.b(), point, variant, plan, fault);
    }

    private Row round(Node victim, String point, CommitPointVariant variant, Traffic.Plan plan, Round.Fault fault)
            throws Exception {
        assumeTrue(isWanted(variant), "crash.variant names another one");
        cluster.gatekeeper().breakBy(variant);
        Row row = Round.play(cluster, victim, plan, fault).row(point, variant);
        report.add(row);
        return row;
    }

    private Traffic.Plan callbacks() {
        return new Traffic.Plan("callbacks", nextChannel(), NOTIFICATIONS, TIMES);
    }

    private Traffic.Plan remote() {
        return new Traffic.Plan("remote", nextChannel(), NOTIFICATIONS, TIMES);
    }

    private String nextChannel() {
        rounds++;
        return "crash-%03d".formatted(rounds);
    }

    private static boolean isWanted(CommitPointVariant variant) {
        String wanted = System.getProperty("crash.variant", "all");
        return wanted.equals("all") || wanted.equals(variant.label());
    }

    private static void assertRight(Row row) {
        assertThat(row.isRight())
                .as("Each booked once and acknowledged: %s", row)
                .isTrue();
    }

    /** Of the ledger alone: what is doubled is why this library exists. */
    private static void assertDoubled(Row row) {
        assertThat(row.found().doubleBooked())
                .as("A broken library that is not found out: %s", row)
                .isPositive();
    }
}
