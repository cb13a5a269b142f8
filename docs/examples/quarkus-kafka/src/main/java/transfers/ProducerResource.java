// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import io.smallrye.reactive.messaging.MutinyEmitter;
import org.eclipse.microprofile.reactive.messaging.Channel;

/** Stands in for a producer, so that you can try the consumer with curl. */
@Path("transfers")
@ApplicationScoped
public class ProducerResource {
    @Inject
    @Channel("producer")
    MutinyEmitter<String> topic;

    @POST
    public void send(String json) {
        topic.sendAndAwait(json);
    }
}
