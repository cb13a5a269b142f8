// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.nio.charset.StandardCharsets;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.smallrye.reactive.messaging.MutinyEmitter;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.eclipse.microprofile.reactive.messaging.Channel;

@ApplicationScoped
public class DeadLetters {
    @Inject
    @Channel("bulk-failed")
    MutinyEmitter<ProducerRecord<String, String>> topic;

    /** Waits for the broker, so that the offset is not committed before the dead letter is stored. */
    void send(ConsumerRecord<String, String> record, Exception failure) {
        var letter = new ProducerRecord<>("bulk-failed", null, record.key(), record.value(), record.headers());
        letter.headers().add("dead-letter-reason", failure.toString().getBytes(StandardCharsets.UTF_8));
        topic.sendAndAwait(letter);
    }
}
