// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.messaging;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.server.DatabaseOutage;
import io.idempotent.it.server.H2Server;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.QuarkusServer;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Page;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The Kafka consumer of the documentation, on Quarkus nodes that share a database, against a real broker. */
@Tag("slow")
class KafkaIT {
    private static final String PAGE = "tasks/message-consumer.md";
    private static final String CHANNEL = "mp.messaging.incoming.transfers.";
    private static final String TOPIC = "transfers";
    private static final String FAILED = "transfers-failed";
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final Map<String, String> settings = new HashMap<>();
    private KafkaBroker broker;
    private DatabaseOutage outage;

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    @Test
    void eachTransfer_isBookedOnce_throughARebalanceFailuresARereadTopicAndAnOutage() throws Exception {
        startInfrastructure();
        String held = transfer("HELD-1", 5);
        String changed = transfer("HELD-1", 6);
        String failing = transfer("UNCHECKED_FIRST-2", 5);

        // A rebalance takes the partition from a node that is still booking. It goes to the member whose name sorts
        // first.
        QuarkusServer first = node("b", "shop");
        // An earlier record could reach the consumer before its node has created the tables.
        broker.send(TOPIC, held);
        http(first).awaitGate("HELD-1");
        QuarkusServer second = node("a", "shop");
        assertThat(Eventually.becomesTrue(LIMIT, () -> !outcomes(second).isEmpty()))
                .as(second.log())
                .isTrue();
        assertThat(outcomes(second)).containsOnly("IN_PROGRESS");
        http(first).openGate("HELD-1");
        // The first node commits the offset, too, so the offset does not show that the second has retried.
        assertThat(Eventually.becomesTrue(
                        LIMIT,
                        () -> outcomes(second).contains("REPLAYED")
                                && !outcomes(first).isEmpty()))
                .as(second.log())
                .isTrue();
        awaitCommitted("shop", 1);
        assertThat(outcomes(first)).containsExactly("EXECUTED");
        assertThat(outcomes(second)).containsOnly("IN_PROGRESS", "REPLAYED").endsWith("REPLAYED");

        // A producer's retry in another form, a reused number, a failure that passes, and that record sent again.
        broker.send(TOPIC, "{\"amount\": 5.00, \"number\": \"HELD-1\"}", changed, failing, failing);
        awaitCommitted("shop", 5);
        assertThat(outcomes(second)).endsWith("REPLAYED", "KEY_REUSED", "KEY_REUSED", "FREED", "EXECUTED", "REPLAYED");
        assertThat(broker.read(FAILED)).containsExactly(changed);
        // Not earlier: the rebalance after a member leaves could redeliver those records.
        first.close();
        second.close();

        // Another group reads the topic from its beginning.
        QuarkusServer third = node("c", "rereading");
        awaitCommitted("rereading", 5);
        assertThat(outcomes(third))
                .containsExactly("REPLAYED", "REPLAYED", "KEY_REUSED", "KEY_REUSED", "REPLAYED", "REPLAYED");
        assertThat(http(third).effects("HELD-1")).isOne();
        assertThat(http(third).effects("UNCHECKED_FIRST-2")).isOne();

        // The database fails inside the method, and stays down for several tries.
        outage.beginAt("INSERT INTO effect");
        broker.send(TOPIC, transfer("NORMAL-3", 5), transfer("NORMAL-4", 5));
        assertThat(Eventually.becomesTrue(LIMIT, () -> Collections.frequency(outcomes(third), "UNAVAILABLE") > 3))
                .as(third.log())
                .isTrue();
        outage.end();
        awaitCommitted("rereading", 7);

        assertThat(broker.read(FAILED)).containsOnly(changed);
        assertThat(List.of("NORMAL-3", "NORMAL-4")).map(http(third)::effects).containsOnly(1L);
    }

    private void startInfrastructure() throws Exception {
        RedisProcess redis = RedisProcess.started();
        started.push(redis::close);
        String database = startDatabase();
        broker = KafkaBroker.start();
        started.push(broker);
        broker.create(TOPIC);
        broker.create(FAILED);

        String kafkaSettings = Page.of(PAGE).blocks("properties").stream()
                .filter(block -> block.contains(CHANNEL + "connector=smallrye-kafka"))
                .findFirst()
                .orElseThrow();
        settings.putAll(Page.ofSettings(kafkaSettings).settings());
        assertThat(settings).containsKey(CHANNEL + "group.id");
        settings.put("kafka.bootstrap.servers", broker.address());
        settings.put(CHANNEL + "enabled", "true");
        // Only to shorten the test.
        settings.put(CHANNEL + "heartbeat.interval.ms", "300");
        settings.put("quarkus.datasource.jdbc.url", database);
        // Hibernate is not used here, and would leave a pooled connection in the schema of a tenant.
        settings.put("quarkus.hibernate-orm.database.start-offline", "true");
        settings.put("idempotent.redis.address", redis.address());
        settings.put("idempotent.redis.timeout", "PT5S");
        settings.put("idempotent.redis.max-durable-timeout", "PT5S");
    }

    /** Returns its URL. */
    private String startDatabase() {
        H2Server database = H2Server.start("kafka");
        started.push(database.process());
        outage = new DatabaseOutage(database);
        started.push(outage);
        return outage.url();
    }

    private QuarkusServer node(String member, String group) {
        QuarkusServer node = new QuarkusServer("Kafka consumer " + member);
        started.push(node::close);
        StringBuilder options = new StringBuilder("-XX:TieredStopAtLevel=1");
        settings.put(CHANNEL + "client.id", member);
        settings.put(CHANNEL + "group.id", group);
        settings.forEach(
                (name, value) -> options.append(" -D").append(name).append('=').append(value));
        node.start(
                Map.of("JDK_JAVA_OPTIONS", options.toString()),
                Applications.program().all());
        return node;
    }

    private void awaitCommitted(String group, int records) {
        Eventually.becomesTrue(LIMIT, () -> broker.committed(group, TOPIC) == records);
        assertThat(broker.committed(group, TOPIC)).as("acknowledged records").isEqualTo(records);
    }

    private static String transfer(String number, int amount) {
        return "{\"number\": \"" + number + "\", \"amount\": " + amount + "}";
    }

    private static Http http(QuarkusServer node) {
        return new Http(node.address(Applications.program().scenarios()));
    }

    private static List<String> outcomes(QuarkusServer node) {
        String all = http(node).get("transfer-outcomes");
        return all.isEmpty() ? List.of() : List.of(all.split(" ", -1));
    }
}
