// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;

import io.idempotent.IdempotencyEvent;

/** Counts this node's requests without a key. */
@Path("missing-keys")
@ApplicationScoped
public class MissingKeys {
    private final Map<String, LongAdder> requests = new ConcurrentHashMap<>();

    void count(@Observes IdempotencyEvent event) {
        if (event.outcome() == IdempotencyEvent.Outcome.UNGUARDED) {
            requests.computeIfAbsent(event.operation(), any -> new LongAdder()).increment();
        }
    }

    @GET
    @Path("{operation}")
    @Produces("text/plain")
    public long of(@PathParam("operation") String operation) {
        return requests.getOrDefault(operation, new LongAdder()).sum();
    }
}
