// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;

import io.idempotent.Idempotent;

/** The entries of the request's tenant. */
@Path("entries/{tenant}")
@Produces("text/plain")
@ApplicationScoped
public class Entries {
    @Inject
    EntityManager entities;

    @POST
    @Path("{key}")
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "entry", key = "#{key}")
    public String add(@PathParam("key") String key) {
        Entry entry = new Entry();
        entities.persist(entry);
        return entry.id.toString();
    }

    @GET
    @Transactional
    public String count() {
        return entities.createQuery("select count(e) from Entry e", Long.class)
                .getSingleResult()
                .toString();
    }
}
