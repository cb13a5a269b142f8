// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.Json;

import io.idempotent.outbox.OutboxHandler;
import io.smallrye.reactive.messaging.MutinyEmitter;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.eclipse.microprofile.reactive.messaging.Channel;
import transfers.OrderResource.OrderPlaced;

/**
 * Sends the outbox's messages. A crash can repeat one, so each has an id by which the receiver deduplicates.
 *
 * <p>The message's id becomes the key of the Kafka record. A plain {@code Emitter.send} would return before the broker
 * has the message, so the outbox would delete it too early.
 *
 * <p>Copy {@code mp.messaging.outgoing.orders.acks} from {@code application.properties}, which has its reason.
 */
@ApplicationScoped
public class Publisher implements OutboxHandler<OrderPlaced> {
    @Inject
    @Channel("orders")
    MutinyEmitter<ProducerRecord<String, String>> orders;

    /** Throws unless the broker has acknowledged the message, so that the outbox retries it. */
    @Override
    public void deliver(String id, OrderPlaced message) {
        String json = Json.createObjectBuilder()
                .add("placed", message.number())
                .build()
                .toString();
        orders.sendAndAwait(new ProducerRecord<>("orders", id, json));
    }
}
