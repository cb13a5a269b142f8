// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.crash;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import io.idempotent.it.crash.node.CommitPointVariant;
import io.idempotent.it.crash.node.Point;
import io.idempotent.testing.Eventually;

import static org.assertj.core.api.Assertions.assertThat;

/** One run of the traffic with one fault. */
final class Round {
    /** How many pass the point before the first is held: the fault comes in the midst of the traffic. */
    private static final int LET = 12;

    /** How many requests stand at the point when it comes. */
    static final int HELD = 8;

    /** How many deliveries are acknowledged while Redis is away. */
    private static final int WITHOUT_REDIS = 40;

    /** How many payments reach the standby before a failover. */
    private static final int REPLICATED = 30;

    /** How many payments are acknowledged before a failover. */
    private static final int ACKNOWLEDGED = 70;

    private static final Duration LEASE_END_LIMIT = Duration.ofSeconds(20);

    /** A lease and an interval of the reconciliation take less than three seconds; the rest is for a busy machine. */
    private static final Duration SETTLING_LIMIT = Duration.ofSeconds(20);

    private final Cluster cluster;
    private final Node victim;
    private final Traffic.Plan plan;
    private final Traffic traffic;
    private final long begin = System.nanoTime();
    private int kills;
    private double seconds;

    private Round(Cluster cluster, Node victim, Traffic.Plan plan, Traffic traffic) {
        this.cluster = cluster;
        this.victim = victim;
        this.plan = plan;
        this.traffic = traffic;
    }

    /** A fault. */
    @FunctionalInterface
    interface Fault {
        void on(Round round) throws Exception;
    }

    static Round play(Cluster cluster, Node victim, Traffic.Plan plan, Fault fault) throws Exception {
        try (Traffic traffic = new Traffic(cluster, plan)) {
            Round round = new Round(cluster, victim, plan, traffic);
            fault.on(round);
            traffic.awaitAcknowledgements();
            round.seconds = (System.nanoTime() - round.begin) / 1e9;
            return round;
        }
    }

    Row row(String point, CommitPointVariant variant) throws SQLException {
        return new Row(
                point,
                variant.label(),
                plan.notifications(),
                plan.deliveries(),
                new Row.Kills(kills, HELD),
                found(),
                seconds,
                traffic.replies().summary());
    }

    private Row.Found found() throws SQLException {
        Ledger ledger = new Ledger(cluster.databaseUrl());
        return Row.Found.of(
                ledger.entries(plan.channel()),
                traffic.replies(),
                plan.notifications(),
                traffic.unacknowledged(),
                ledger.open(plan.channel()));
    }

    /** Kills the node when requests are held at all of the points. Each held request occupies a sender. */
    void killNodeAt(List<Point> points) throws InterruptedException {
        List<Trap> traps = points.stream()
                .map(point -> cluster.gatekeeper().set(new Trap.Condition(here(), point, LET, HELD)))
                .toList();
        traffic.begin(Traffic.AT_ONCE + HELD * (points.size() - 1));
        for (Trap trap : traps) {
            trap.awaitFull();
        }
        kill(victim);
    }

    /** Kills the node while one group has committed and another has not. Held reservations make the others queue up. */
    void killNodeWithGroups() throws InterruptedException {
        Gatekeeper gatekeeper = cluster.gatekeeper();
        gatekeeper.set(new Trap.Condition(here(), Point.AFTER_RESERVATION, LET, HELD));
        Trap uncommitted = gatekeeper.set(new Trap.Condition(here(), Point.BEFORE_GROUP_COMMIT, 0, 1));
        Trap committed = gatekeeper.set(new Trap.Condition(here(), Point.AFTER_GROUP_COMMIT, 0, 1));
        traffic.begin(6 * Traffic.AT_ONCE);
        uncommitted.awaitFull();
        committed.awaitFull();
        kill(victim);
    }

    /** The method takes so long that its lease is renewed, and the renewal is not committed. */
    void killNodeDuringARenewal() throws InterruptedException {
        heldAt(Point.IN_METHOD);
        Trap renewal = cluster.gatekeeper().set(new Trap.Condition(here(), Point.IN_RENEWAL, 0, 1));
        renewal.awaitFull();
        kill(victim);
    }

    /** Of the node that reconciles what another one left in doubt. */
    void killNodeDuringReconciliation() throws InterruptedException {
        killNodeAt(List.of(Point.AFTER_REMOTE_CALL));
        Trap reconciliation =
                cluster.gatekeeper().set(new Trap.Condition(Optional.empty(), Point.IN_RECONCILIATION, 1, 1));
        String reconciling = reconciliation.awaitFull();
        cluster.awaitBoth();
        kill(cluster.named(reconciling));
    }

    /** Nobody asks for what the killed node had begun; the other one settles it all the same. */
    void killNodeAndSendNothing() throws InterruptedException {
        Node other = cluster.other(victim);
        other.leaveRotation();
        heldAt(Point.AFTER_REMOTE_CALL, 0);
        victim.kill();
        kills++;
        try {
            awaitSettled();
        } finally {
            other.joinRotation();
            cluster.startAgain(victim);
        }
    }

    private void awaitSettled() {
        Ledger ledger = new Ledger(cluster.databaseUrl());
        if (!Eventually.becomesTrue(SETTLING_LIMIT, () -> ledger.open(plan.channel()) == 0)) {
            throw new IllegalStateException("What a killed node had begun stays open when nobody asks for it");
        }
    }

    /** Those that are held go on with an empty Redis. */
    void killRedisAt(Point point) throws InterruptedException {
        Trap trap = heldAt(point);
        cluster.killRedis();
        kills++;
        try {
            traffic.awaitUnacknowledged(traffic.unacknowledged() - WITHOUT_REDIS);
        } finally {
            cluster.startRedisAgain();
            trap.open();
        }
        cluster.awaitRedisInUse();
    }

    /**
     * The standby has the first payments. The next ones are acknowledged, and their successes are in Redis, but they are lost with
     * the primary. Then each payment is delivered once: a second delivery could hide a false acknowledgement.
     */
    void failOver() throws Exception {
        ReplicatedDatabase database = cluster.database();
        deliver(REPLICATED);
        database.beginLag();
        deliver(ACKNOWLEDGED);
        assertThat(new Ledger(cluster.databaseUrl()).entries(plan.channel())).hasSize(ACKNOWLEDGED);
        assertThat(new Ledger(database.standbyUrl()).entries(plan.channel())).hasSize(REPLICATED);

        Trap trap = cluster.gatekeeper().set(new Trap.Condition(Optional.empty(), Point.BEFORE_COMMIT, 0, HELD));
        try (Traffic interrupted = firstOf(ACKNOWLEDGED + HELD)) {
            interrupted.begin();
            trap.awaitFull();
            interrupted.awaitUnacknowledged(HELD);
            database.killPrimary();
            kills++;
            database.promoteStandby();
            trap.open();
            interrupted.awaitUnacknowledged(0);
        }
        assertThat(new Ledger(cluster.databaseUrl()).entries(plan.channel())).hasSize(REPLICATED + HELD);
        traffic.begin();
    }

    private void deliver(int notifications) {
        try (Traffic earlier = firstOf(notifications)) {
            earlier.begin();
            earlier.awaitUnacknowledged(0);
        }
    }

    private Traffic firstOf(int notifications) {
        return new Traffic(cluster, new Traffic.Plan(plan.resource(), plan.channel(), notifications, 1));
    }

    /** All that the paused node had begun is done by the other node before it resumes. */
    void stopNodeAt(Point point) throws InterruptedException {
        pauseAt(point);
        try {
            traffic.awaitUnacknowledged(HELD);
        } finally {
            resume();
        }
    }

    /** Its row locks outlive its leases, so that nobody can overtake it; nor does anybody know how it will end. */
    void stopNodeBeforeCommit() throws InterruptedException {
        pauseAt(Point.BEFORE_COMMIT);
        try {
            traffic.awaitUnacknowledged(HELD * plan.times());
            awaitEndOfLeases();
        } finally {
            resume();
        }
    }

    private void awaitEndOfLeases() {
        Ledger ledger = new Ledger(cluster.databaseUrl());
        if (!Eventually.becomesTrue(LEASE_END_LIMIT, () -> ledger.leased(plan.channel()) == 0)) {
            throw new IllegalStateException("The leases of a paused node go on");
        }
    }

    private void kill(Node node) {
        node.kill();
        kills++;
        // A trap that is not full would catch the startup check of the restarted node, which reserves a key.
        cluster.gatekeeper().letAllGo();
        cluster.startAgain(node);
    }

    private Optional<String> here() {
        return Optional.of(victim.name());
    }

    private Trap heldAt(Point point) throws InterruptedException {
        return heldAt(point, LET);
    }

    private Trap heldAt(Point point, int let) throws InterruptedException {
        Trap trap = cluster.gatekeeper().set(new Trap.Condition(here(), point, let, HELD));
        traffic.begin();
        trap.awaitFull();
        return trap;
    }

    private void pauseAt(Point point) throws InterruptedException {
        heldAt(point);
        // A node that is paused within a renewal keeps the row locks of that, and nobody can overtake it.
        cluster.gatekeeper()
                .set(new Trap.Condition(here(), Point.BEFORE_RENEWAL, 0, 1))
                .awaitFull();
        victim.leaveRotation();
        victim.awaitUnderWay(HELD);
        victim.stop();
        kills++;
    }

    private void resume() {
        victim.resume();
        cluster.gatekeeper().letAllGo();
        victim.awaitUnderWay(0);
        victim.joinRotation();
    }
}
