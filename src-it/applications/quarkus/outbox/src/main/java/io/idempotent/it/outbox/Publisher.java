// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.outbox;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CancellationException;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;

import io.idempotent.it.outbox.ShopResource.Placed;
import io.idempotent.outbox.OutboxHandler;
import org.eclipse.microprofile.config.ConfigProvider;

/** Sends each order to the second service. */
@RequestScoped
public class Publisher implements OutboxHandler<Placed> {
    /** A kill during this pause leaves a message that has been sent, but not deleted. */
    private static final Duration PAUSE = Duration.ofMillis(300);

    @Inject
    Journal journal;

    @Override
    public void deliver(String id, Placed message) throws IOException, InterruptedException {
        URI parcels = URI.create(ConfigProvider.getConfig().getValue("shop.parcels", String.class));
        HttpRequest request = HttpRequest.newBuilder(parcels)
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(Duration.ofSeconds(10))
                .header("Idempotency-Key", id)
                .header("Content-Type", "text/plain")
                .POST(HttpRequest.BodyPublishers.ofString(message.order()))
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            int status = client.send(request, BodyHandlers.discarding()).statusCode();
            if (status != 204) {
                throw new IOException("The second service responded with " + status);
            }
        }
        journal.add("sent", message.order());
        try {
            journal.addAndRollBack(message.order(), PAUSE);
        } catch (CancellationException intended) {
            journal.add("acknowledged", message.order());
        }
    }
}
