// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.Json;

import io.idempotent.outbox.OutboxHandler;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import webhooks.OrderResource.OrderPlaced;

/** Sends the outbox's messages. A crash can repeat one, so each has an id by which the subscriber deduplicates. */
@ApplicationScoped
public class Publisher implements OutboxHandler<OrderPlaced> {
    private final HttpClient client = HttpClient.newHttpClient();

    @Inject
    @ConfigProperty(name = "orders.subscriber")
    String subscriber;

    /** Throws unless the subscriber has acknowledged the message, so that the outbox retries it. */
    @Override
    public void deliver(String id, OrderPlaced message) {
        String json = Json.createObjectBuilder()
                .add("placed", message.number())
                .build()
                .toString();
        HttpRequest request = HttpRequest.newBuilder(URI.create(subscriber))
                .timeout(Duration.ofSeconds(30))
                .header("Idempotency-Key", id)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build();
        int status = client.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                .join()
                .statusCode();
        if (status / 100 != 2) {
            throw new IllegalStateException("The subscriber responded with " + status);
        }
    }
}
