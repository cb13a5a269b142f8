// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import static org.awaitility.Awaitility.await;

/** The only partition of a topic, as a producer, an operator or a receiver sees it. */
final class Topic {
    private final Broker broker;
    private final TopicPartition partition;
    private long sent;
    private long read;

    Topic(Broker broker, String name) {
        this.broker = broker;
        this.partition = new TopicPartition(name, 0);
    }

    /** Sends the records as one batch, so that they arrive together. */
    void send(String... values) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.address, "linger.ms", 60_000);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            var receipts = Arrays.stream(values)
                    .map(value -> producer.send(new ProducerRecord<>(partition.topic(), value)))
                    .toList();
            producer.flush();
            sent = receipts.get(values.length - 1).get().offset() + 1;
        }
    }

    /** Waits until the group has committed all records that were sent. */
    void awaitConsumedBy(String group) {
        try (Admin admin = Admin.create(broker.client())) {
            await().until(() -> {
                var committed = admin.listConsumerGroupOffsets(group)
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .get(partition);
                return committed != null && committed.offset() >= sent;
            });
        }
    }

    /** Returns the records that have arrived since the last call. */
    List<ConsumerRecord<String, String>> newRecords() {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(broker.client(), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, read);
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            }
            read = consumer.position(partition);
        }
        return records;
    }

    List<String> newValues() {
        return newRecords().stream().map(ConsumerRecord::value).toList();
    }

    /** Makes the broker reject larger records. */
    void limitSize(int bytes) throws Exception {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, partition.topic());
        var limit = new ConfigEntry("max.message.bytes", String.valueOf(bytes));
        try (Admin admin = Admin.create(broker.client())) {
            var change = new AlterConfigOp(limit, AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(topic, List.of(change))).all().get();
            await().until(() -> {
                var settings = admin.describeConfigs(List.of(topic)).all().get().get(topic);
                return settings.get(limit.name()).value().equals(limit.value());
            });
        }
    }
}
