// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks;

import java.util.List;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

/** Has the methods of {@link TaskResource} without the annotation, as the control of the others. */
@Path("tasks/PLAIN")
@ApplicationScoped
@Transactional
public class PlainBoards extends TaskResource {
    @PersistenceContext
    EntityManager entities;

    /** Returns the titles that any later request finds. On EclipseLink, they can come from the shared cache. */
    @POST
    @Path("titles")
    public List<String> readTitles(@QueryParam("id") long id) {
        return entities.find(Board.class, id).getCards().stream()
                .map(Card::getTitle)
                .toList();
    }

    @POST
    @Path("provider")
    @Produces("text/plain")
    public String nameProvider() {
        return entities.getDelegate().getClass().getName();
    }
}
