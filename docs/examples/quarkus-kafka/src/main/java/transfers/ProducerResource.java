// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

import io.smallrye.reactive.messaging.MutinyEmitter;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.eclipse.microprofile.reactive.messaging.Channel;

/** Stands in for a producer, so that you can try the consumers with curl. */
@Path("{topic: transfers|bulk}")
@ApplicationScoped
public class ProducerResource {
    @Inject
    @Channel("producer")
    MutinyEmitter<ProducerRecord<String, String>> producer;

    @POST
    public void send(@PathParam("topic") String topic, String json) {
        producer.sendAndAwait(new ProducerRecord<>(topic, json));
    }
}
