// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.smallrye.reactive.messaging.MutinyEmitter;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.eclipse.microprofile.reactive.messaging.Channel;

/**
 * Sends the outbox's messages. A crash can repeat one, so each has an id by which the receiver deduplicates.
 *
 * <p>The message's id becomes the key of the Kafka record. A plain {@code Emitter.send} would return before the broker
 * has the message, so its task would be deleted too early.
 *
 * <p>Copy two settings from {@code application.properties}, which has their reasons:
 * {@code mp.messaging.outgoing.orders.acks} and {@code outbox.heartbeat}.
 */
@ApplicationScoped
public class Publisher {
    @Inject
    @Channel("orders")
    MutinyEmitter<ProducerRecord<String, String>> orders;

    /** Throws unless the broker has acknowledged the message, so that db-scheduler retries it. */
    public void send(String id, String json) {
        orders.sendAndAwait(new ProducerRecord<>("orders", id, json));
    }
}
