// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.MessageProperties;

import static org.awaitility.Awaitility.await;

/** A queue and its dead letters, as a producer or an operator sees them. */
record Queue(Broker broker, String name) {
    /** Declares the queue as the connector's defaults do, without a dead letter exchange. */
    void declare() throws Exception {
        try (var connection = broker.connect()) {
            connection.createChannel().queueDeclare(name, true, false, false, Map.of());
        }
    }

    void send(String... bodies) throws Exception {
        send(MessageProperties.PERSISTENT_TEXT_PLAIN, bodies);
    }

    void send(BasicProperties properties, String... bodies) throws Exception {
        try (var connection = broker.connect()) {
            var channel = connection.createChannel();
            channel.confirmSelect();
            for (String body : bodies) {
                channel.basicPublish("", name, properties, body.getBytes(StandardCharsets.UTF_8));
            }
            channel.waitForConfirmsOrDie();
        }
    }

    void awaitConsumers(int count) throws Exception {
        try (var connection = broker.connect()) {
            // The query fails until the service has declared the queue.
            await().ignoreException(IOException.class)
                    .until(() -> connection.createChannel().consumerCount(name) == count);
        }
    }

    /** Waits until every message is acknowledged or rejected. */
    void awaitEmpty() throws Exception {
        try (var connection = broker.connect()) {
            var channel = connection.createChannel();
            await().until(() -> channel.messageCount(name) == 0);
        }
        // Only the slower rabbitmqctl also counts the messages that a consumer still has.
        await().until(() -> broker.control("list_queues", "name", "messages").contains("\n" + name + "\t0"));
    }

    List<String> takeDeadLetters() throws Exception {
        List<String> bodies = new ArrayList<>();
        try (var connection = broker.connect()) {
            var channel = connection.createChannel();
            while (channel.messageCount(name + ".dlq") > 0) {
                bodies.add(new String(channel.basicGet(name + ".dlq", true).getBody(), StandardCharsets.UTF_8));
            }
        }
        return bodies;
    }
}
