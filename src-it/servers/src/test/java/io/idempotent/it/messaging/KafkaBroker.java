// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.messaging;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.idempotent.it.ChildProcess;
import io.idempotent.it.EmptyDirectory;
import io.idempotent.it.server.BuildOutputs;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Jdk;
import io.idempotent.testing.Loopback;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** One Kafka process on loopback, which is its own KRaft controller. Each topic has one partition. */
final class KafkaBroker implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String SETTINGS = """
            process.roles=broker,controller
            node.id=1
            listeners=PLAINTEXT://%1$s,CONTROLLER://%2$s
            advertised.listeners=PLAINTEXT://%1$s
            controller.listener.names=CONTROLLER
            controller.quorum.voters=1@%2$s
            log.dirs=data
            log.cleaner.enable=false
            offsets.topic.replication.factor=1
            offsets.topic.num.partitions=1
            group.initial.rebalance.delay.ms=0
            """;

    private final String address;
    private final ChildProcess process;
    private final Admin admin;
    private final Producer<String, String> producer;

    private KafkaBroker(String address, ChildProcess process) {
        this.address = address;
        this.process = process;
        this.admin = Admin.create(client());
        this.producer = new KafkaProducer<>(client(), new StringSerializer(), new StringSerializer());
    }

    static KafkaBroker start() throws IOException {
        Path directory = EmptyDirectory.at(BuildOutputs.directory("run").resolve("kafka"));
        String address = Loopback.HOST + ":" + Loopback.freePort();
        Files.writeString(
                directory.resolve("server.properties"),
                SETTINGS.formatted(address, Loopback.HOST + ":" + Loopback.freePort()));
        try (ChildProcess format = java(
                directory.resolve("format.log"),
                "kafka.tools.StorageTool",
                "format",
                "-t",
                "idempotentTestCluster0",
                "-c",
                "server.properties")) {
            if (!Eventually.becomesTrue(LIMIT, () -> !format.isAlive())
                    || !Files.exists(directory.resolve("data/meta.properties"))) {
                throw new IllegalStateException("Kafka has no storage:\n" + format.lastLines(30));
            }
        }
        Path log = directory.resolve("broker.log");
        ChildProcess broker = java(log, "kafka.Kafka", "server.properties");
        if (!Eventually.becomesTrue(
                        LIMIT, () -> !broker.isAlive() || broker.lastLines(50).contains("Kafka Server started"))
                || !broker.isAlive()) {
            broker.close();
            throw new IllegalStateException("Kafka did not start:\n" + broker.lastLines(60));
        }
        return new KafkaBroker(address, broker);
    }

    private static ChildProcess java(Path log, String... arguments) {
        ProcessBuilder program = new ProcessBuilder(
                Jdk.own().program("java"),
                "-Xmx384m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                BuildOutputs.program("../fixtures/kafka/target/libraries") + File.separator + "*");
        program.command().addAll(List.of(arguments));
        return ChildProcess.start(program.directory(log.getParent().toFile()), log);
    }

    String address() {
        return address;
    }

    private Map<String, Object> client() {
        return Map.of("bootstrap.servers", address);
    }

    void create(String topic) {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                .all()
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }

    void send(String topic, String... values) throws Exception {
        for (String value : values) {
            producer.send(new ProducerRecord<>(topic, value)).get();
        }
    }

    /** All that a topic holds. */
    List<String> read(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(client(), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }

    /** How many records of a topic a consumer group has acknowledged. */
    long committed(String group, String topic) {
        OffsetAndMetadata offset = admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .get(new TopicPartition(topic, 0));
        return offset == null ? 0 : offset.offset();
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        admin.close(Duration.ZERO);
        process.close();
    }
}
