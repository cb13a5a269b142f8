// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

import io.idempotent.IdempotencyEvent;

/** How the bookings on this node have ended, in order. */
@Path("transfer-outcomes")
@ApplicationScoped
public class TransferOutcomes {
    private final Queue<String> outcomes = new ConcurrentLinkedQueue<>();

    void note(@Observes IdempotencyEvent event) {
        if (event.operation().equals("book-transfer")) {
            outcomes.add(event.outcome().name());
        }
    }

    @GET
    @Produces("text/plain")
    public String all() {
        return String.join(" ", outcomes);
    }
}
