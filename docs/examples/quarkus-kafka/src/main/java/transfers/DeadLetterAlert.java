// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.util.concurrent.CompletionStage;

import jakarta.enterprise.context.ApplicationScoped;

import io.quarkus.logging.Log;
import io.smallrye.reactive.messaging.kafka.KafkaRecord;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Stands in for your alerting. It needs no database, so its channel is not in consumer-shutdown.channels. */
@ApplicationScoped
public class DeadLetterAlert {
    @Incoming("alerts")
    public CompletionStage<Void> report(KafkaRecord<String, String> letter) {
        Log.warnf("A dead letter waits in %s", letter.getTopic());
        return letter.ack();
    }
}
