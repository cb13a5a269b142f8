// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.stops;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Persistence;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

import io.idempotent.it.scenarios.tasks.ends.CartDesk;

/** Opens a JTA factory for each tenant, and closes it itself. */
@Path("tenants")
@ApplicationScoped
public class TenantFactories {
    private final List<Runnable> lastCalls = new CopyOnWriteArrayList<>();

    @Inject
    CartDesk desk;

    @GET
    public String ready() {
        return "ready";
    }

    /** At shutdown, the tenant gets a last call, after which its factory is closed. */
    @POST
    @Path("closed-after-call/{name}")
    public void closeAfterCall(@PathParam("name") String name) {
        EntityManagerFactory factory = open();
        addLastCall(name, () -> {
            desk.run(name, () -> persist(factory, name));
            factory.close();
        });
    }

    /** At shutdown, the tenant's factory is closed during its last call, so that Hibernate skips the flush. */
    @POST
    @Path("closed-in-call/{name}")
    public void closeInCall(@PathParam("name") String name) {
        EntityManagerFactory factory = open();
        addLastCall(
                name,
                () -> desk.run(name, () -> {
                    persist(factory, name);
                    factory.close();
                }));
    }

    /** Closes the factory of a running application during a call that has flushed, as the manual advises. */
    @POST
    @Path("evicted/{name}")
    public void evict(@PathParam("name") String name) {
        desk.run(name, () -> {
            EntityManagerFactory factory = open();
            persist(factory, name).flush();
            factory.close();
        });
    }

    private void addLastCall(String name, Runnable call) {
        lastCalls.add(() -> Signals.report(name, Executors.callable(call)));
    }

    void stop(@Observes @BeforeDestroyed(ApplicationScoped.class) Object event) {
        lastCalls.forEach(Runnable::run);
    }

    private static EntityManagerFactory open() {
        return Persistence.createEntityManagerFactory(
                "shop",
                Map.of(
                        // Otherwise Payara 7 lets EclipseLink read the descriptor first, which fails.
                        "jakarta.persistence.provider",
                        "org.hibernate.jpa.HibernatePersistenceProvider",
                        "hibernate.loaded_classes",
                        List.of(PlainCart.class),
                        "hibernate.archive.scanner",
                        "org.hibernate.boot.archive.scan.internal.DisabledScanner"));
    }

    private static EntityManager persist(EntityManagerFactory factory, String name) {
        EntityManager entities = factory.createEntityManager();
        entities.persist(new PlainCart(name));
        return entities;
    }
}
