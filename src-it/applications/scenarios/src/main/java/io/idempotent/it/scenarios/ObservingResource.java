// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

import io.idempotent.Idempotent;

/** Observes what it fires itself. */
@Path("observing")
@ApplicationScoped
public class ObservingResource {
    @Inject
    Event<Paid> events;

    @Inject
    Work work;

    /**
     * The event.
     *
     * @param key of the call
     */
    public record Paid(String key) {}

    /**
     * Fires the event.
     *
     * @param key of the call
     */
    @POST
    @Path("{key}")
    public void receive(@PathParam("key") String key) {
        events.fire(new Paid(key));
    }

    /**
     * Books once for each key.
     *
     * @param paid the event
     * @throws CheckedFailure never
     */
    @Transactional
    @Idempotent(name = "observer", key = "#{paid.key}")
    public void book(@Observes Paid paid) throws CheckedFailure {
        work.perform(paid.key(), "1", End.NORMAL);
    }
}
