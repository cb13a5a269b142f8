// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.stops;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceUnit;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.hibernate.envers.Audited;

/** Another application, with Envers and without the library. It stops when the first one has begun to wait. */
@Path("neighbor")
@ApplicationScoped
public class AuditedNeighbor {
    @PersistenceUnit
    EntityManagerFactory factory;

    @Entity
    @Audited
    public static class Contract {
        @Id
        long id;
    }

    @GET
    public String ready() {
        return "ready";
    }

    void stop(@Observes @BeforeDestroyed(ApplicationScoped.class) Object event) {
        Signals.await("sigterm.waits");
        new Thread(() -> {
                    Signals.await(() -> !factory.isOpen());
                    Signals.send("neighbor.closed", "");
                })
                .start();
    }
}
