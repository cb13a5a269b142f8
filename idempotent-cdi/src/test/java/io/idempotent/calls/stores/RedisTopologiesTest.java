// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.stores;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.idempotent.calls.OnRedis;
import io.idempotent.calls.Receipt;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.Loopback;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testing.Watchdog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Redis in more than one process, described to the client by a file. */
@Tag("slow")
class RedisTopologiesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final List<RedisProcess> processes = new ArrayList<>();

    private RedisProcess with(RedisProcess process) {
        processes.add(process);
        return process;
    }

    @AfterEach
    void stop() {
        processes.forEach(RedisProcess::close);
    }

    private static void awaitLink(RedisProcess replica) {
        Eventually.holds(
                PATIENCE,
                () -> String.join("", replica.command("INFO", "replication")).contains("master_link_status:up"));
    }

    @Test
    void sentinel_afterAFailover_duplicatesReplay() throws Exception {
        RedisProcess primary = with(RedisProcess.started());
        RedisProcess replica = with(RedisProcess.replicaOf(primary));
        awaitLink(replica);
        RedisProcess sentinel = with(RedisProcess.sentinelOf(primary));
        Eventually.holds(
                PATIENCE,
                () -> sentinel.command("SENTINEL", "REPLICAS", "primary")
                        .toString()
                        .contains("127.0.0.1:"));
        String yaml = """
                sentinelServersConfig:
                  masterName: primary
                  sentinelAddresses: ["%s"]
                  checkSentinelsList: false
                  timeout: 1000
                  retryAttempts: 1
                """.formatted(sentinel.address());
        try (OnRedis on = OnRedis.byFile(yaml)) {
            String order = OnRedis.anyOrder();
            Receipt first = on.bookPatiently(order);
            assertThat(primary.command("WAIT", "1", "10000")).containsExactly("1");
            primary.kill();
            Eventually.holds(PATIENCE, () -> on.books(order));

            assertThat(on.bookPatiently(order)).isEqualTo(first);
            String other = OnRedis.anyOrder();
            Eventually.holds(PATIENCE, () -> on.books(other));
            assertThat(on.rows(order)).isEqualTo(1);
            assertThat(on.rows(other)).isEqualTo(1);
        }
    }

    @Test
    void cluster_withAKilledPrimary_warnsOnce_andReplaysAfterTheFailover() throws Exception {
        List<RedisProcess> nodes = IntStream.range(0, 3)
                .mapToObj(any -> with(RedisProcess.clusterNode()))
                .toList();
        meet(nodes);
        RedisProcess primary = nodes.get(2);
        RedisProcess replica = clusterReplicaOf(primary, nodes);
        String yaml = """
                clusterServersConfig:
                  nodeAddresses: ["%s"]
                  scanInterval: 500
                  timeout: 1000
                  retryAttempts: 1
                """.formatted(nodes.get(0).address());

        try (LogBook log = LogBook.open();
                OnRedis on = OnRedis.byFile(yaml)) {
            Map<String, Receipt> receipts = new HashMap<>();
            for (int i = 0; i < 60; i++) {
                String order = OnRedis.anyOrder();
                receipts.put(order, on.bookPatiently(order));
            }
            assertThat(nodes)
                    .allSatisfy(node -> assertThat(node.command("DBSIZE")).doesNotContain("0"));
            long written = replicationOffset(primary);
            Eventually.holds(PATIENCE, () -> replicationOffset(replica) >= written);

            primary.kill();

            assertThat(receipts.keySet().stream()
                            .filter(order -> !on.books(order))
                            .limit(2))
                    .as("keys of the killed primary")
                    .hasSize(2);
            assertThat(receipts.keySet().stream().anyMatch(on::books))
                    .as("the other primaries serve")
                    .isTrue();
            Eventually.holds(PATIENCE, () -> log.warnings().toString().contains("IDEMPOTENT-600"));
            assertThat(log.warnings().toString()).containsOnlyOnce("IDEMPOTENT-600");

            replica.command("CLUSTER", "FAILOVER", "TAKEOVER");

            for (Map.Entry<String, Receipt> known : receipts.entrySet()) {
                assertThat(on.bookPatiently(known.getKey())).isEqualTo(known.getValue());
                assertThat(on.rows(known.getKey())).isEqualTo(1);
            }
        }
    }

    /** The replica takes over only on command, so that the test decides how long the outage lasts. */
    private RedisProcess clusterReplicaOf(RedisProcess primary, List<RedisProcess> nodes) {
        RedisProcess replica = with(RedisProcess.clusterNode());
        replica.command("CONFIG", "SET", "cluster-replica-no-failover", "yes");
        primary.command("CONFIG", "SET", "repl-diskless-sync-delay", "0");
        nodes.forEach(node -> node.command("CLUSTER", "MEET", "127.0.0.1", "" + replica.port()));
        Eventually.holds(PATIENCE, () -> servesTheWholeCluster(replica));
        replica.command(
                "CLUSTER", "REPLICATE", primary.command("CLUSTER", "MYID").get(0));
        awaitLink(replica);
        return replica;
    }

    private static long replicationOffset(RedisProcess node) {
        String info = String.join(" ", node.command("INFO", "replication"));
        return Long.parseLong(info.replaceFirst("(?s).*master_repl_offset:(\\d+).*", "$1"));
    }

    @Test
    void addressOfOneClusterNode_failsDeployment_orWarnsIfThereIsADatabase() throws Exception {
        List<RedisProcess> nodes = IntStream.range(0, 3)
                .mapToObj(any -> with(RedisProcess.clusterNode()))
                .toList();
        meet(nodes);

        for (RedisProcess node : nodes) {
            assertThatThrownBy(() -> OnRedis.at(node.address()).close())
                    .hasStackTraceContaining("IDEMPOTENT-240")
                    .hasStackTraceContaining("idempotent.redis.config-file");
        }
        try (LogBook log = LogBook.open();
                OnRedis on = OnRedis.inFrontOfTheDatabase(nodes.get(0).address())) {
            assertThat(log.warnings()).anyMatch(warning -> warning.contains("clusterServersConfig"));
            String order = OnRedis.anyOrder();
            assertThat(on.book(order)).isEqualTo(on.book(order));
        }
    }

    private static void meet(List<RedisProcess> nodes) {
        String[] slots = {"0", "5460", "5461", "10922", "10923", "16383"};
        for (int i = 0; i < nodes.size(); i++) {
            nodes.get(i).command("CLUSTER", "ADDSLOTSRANGE", slots[2 * i], slots[2 * i + 1]);
            nodes.get(i).command("CONFIG", "SET", "cluster-require-full-coverage", "no");
            nodes.get(0)
                    .command("CLUSTER", "MEET", "127.0.0.1", "" + nodes.get(i).port());
        }
        Eventually.holds(PATIENCE, () -> nodes.stream().allMatch(RedisTopologiesTest::servesTheWholeCluster));
    }

    /** A node knows all slots at once, and takes writes only when it has been up for two seconds. */
    private static boolean servesTheWholeCluster(RedisProcess node) {
        String info = String.join("", node.command("CLUSTER", "INFO"));
        return info.contains("cluster_state:ok") && info.contains("cluster_slots_ok:16384");
    }

    @Test
    void staleReplica_isNeverRead() throws Exception {
        RedisProcess primary = with(RedisProcess.started());
        RedisProcess replica = with(RedisProcess.replicaOf(primary));
        awaitLink(replica);
        String yaml = """
                masterSlaveServersConfig:
                  masterAddress: "%s"
                  slaveAddresses: ["%s"]
                  readMode: "SLAVE"
                  timeout: 1000
                """.formatted(primary.address(), replica.address());
        try (OnRedis on = OnRedis.byFile(yaml)) {
            on.bookPatiently(OnRedis.anyOrder());
            replica.command("REPLICAOF", "127.0.0.1", "1");
            String order = OnRedis.anyOrder();
            Receipt first = on.bookPatiently(order);

            for (int i = 0; i < 10; i++) {
                assertThat(on.bookPatiently(order)).isEqualTo(first);
            }
            assertThat(on.rows(order)).isEqualTo(1);
            assertThat(replica.command("DBSIZE")).isNotEqualTo(primary.command("DBSIZE"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void proxyWithoutScriptCommand_replaysFromEachServer(String sharesConnection, @TempDir Path directory)
            throws Exception {
        Path twemproxy = Path.of("/usr/sbin/nutcracker");
        assumeTrue(Files.isExecutable(twemproxy), "Debian's nutcracker is not installed");
        List<RedisProcess> servers = List.of(with(RedisProcess.started()), with(RedisProcess.started()));
        int port = Loopback.freePort();
        Path file = Files.writeString(directory.resolve("proxy.yml"), """
            pool:
              listen: 127.0.0.1:%d
              redis: true
              hash_tag: "{}"
              servers:
                - 127.0.0.1:%d:1
                - 127.0.0.1:%d:1
            """.formatted(
                        port, servers.get(0).port(), servers.get(1).port()));
        Process proxy = new ProcessBuilder(
                        twemproxy.toString(),
                        "--conf-file=" + file,
                        "--stats-addr=" + Loopback.HOST,
                        "--stats-port=" + Loopback.freePort())
                .redirectError(directory.resolve("proxy.log").toFile())
                .start();
        Watchdog.over(proxy.toHandle());
        try (OnRedis on = OnRedis.start(Map.of(
                "idempotent.redis.address",
                "redis://127.0.0.1:" + port,
                "idempotent.redis.timeout",
                "6s",
                "idempotent.redis.shared-connection",
                sharesConnection))) {
            on.bookPatiently(OnRedis.anyOrder());
            for (int i = 0; i < 60; i++) {
                String order = OnRedis.anyOrder();
                Receipt first = on.book(order);
                assertThat(on.book(order)).isEqualTo(first);
                assertThat(on.rows(order)).isOne();
            }
            assertThat(servers).noneMatch(server -> server.keys("*").isEmpty());
        } finally {
            proxy.destroyForcibly();
        }
    }
}
