// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/**
 * Changes an entity only for the response.
 *
 * <p>The entity used to be detached when the bean returned it. With {@code @Transactional} on the endpoint, it is still
 * managed, so JPA stores the mask. {@code assertSafe} sees that only if you count the right value.
 *
 * <p>The method {@link #cured} detaches the entity, so the row keeps its value. It flushes first, because
 * {@code detach} discards the entity's pending writes.
 */
@Path("mask")
@RequestScoped
@Produces("text/plain")
public class MaskResource {
    @Inject
    OrderService orders;

    @Inject
    Journal journal;

    @PersistenceContext
    EntityManager entities;

    @POST
    @Path("before")
    public String before(@QueryParam("order") String order) {
        Entry entry = journal.add(order, "placed");
        entry.text = "***";
        return entry.text;
    }

    @POST
    @Path("in-service")
    public String inService(@QueryParam("order") String order) {
        Entry entry = orders.place(order);
        entry.text = "***";
        return entry.text;
    }

    @POST
    @Path("harmed")
    @Transactional
    @Idempotent(name = "mask-harmed", type = KeyType.OPTIONAL_HEADER)
    public String harmed(@QueryParam("order") String order) {
        return before(order);
    }

    @POST
    @Path("cured")
    @Transactional
    @Idempotent(name = "mask-cured", type = KeyType.OPTIONAL_HEADER)
    public String cured(@QueryParam("order") String order) {
        Entry entry = journal.add(order, "placed");
        entities.flush();
        entities.detach(entry);
        entry.text = "***";
        return entry.text;
    }
}
