// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks.ejb;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

import io.idempotent.Durability;
import io.idempotent.Idempotent;

/** Lets as many calls as the pool has connections enter their methods, before any of them reads through JPA. */
@Path("bursts")
@Produces("text/plain")
@ApplicationScoped
public class Bursts {
    @Inject
    Calls calls;

    @POST
    @Path("{way}/{key}")
    public long call(@PathParam("way") String way, @PathParam("key") String key, @QueryParam("pool") int pool)
            throws InterruptedException {
        return switch (way) {
            case "reserved" -> calls.reserve(key, pool);
            case "claimed" -> calls.claim(key, pool);
            default -> calls.nest(key, pool);
        };
    }

    @ApplicationScoped
    @Transactional(rollbackOn = InterruptedException.class)
    public static class Calls {
        private final Map<String, CountDownLatch> entered = new ConcurrentHashMap<>();

        @PersistenceContext
        EntityManager entities;

        @Inject
        Calls self;

        @Idempotent(
                key = "#{key}",
                payload = {})
        public long reserve(String key, int pool) throws InterruptedException {
            awaitOthers("reserved", pool);
            return read();
        }

        @Idempotent(
                key = "#{key}",
                payload = {},
                durability = Durability.CLAIMED)
        public long claim(String key, int pool) throws InterruptedException {
            awaitOthers("claimed", pool);
            return read();
        }

        @Idempotent(
                key = "#{key}",
                payload = {})
        public long nest(String key, int pool) throws InterruptedException {
            awaitOthers("outer", pool);
            return self.runApart(key);
        }

        @Transactional(value = TxType.REQUIRES_NEW, rollbackOn = InterruptedException.class)
        @Idempotent(key = "#{key}")
        public long runApart(String key) throws InterruptedException {
            awaitOthers("inner", 2);
            return read();
        }

        /** The library may hold the other calls back, so the wait is limited, and then ends for all. */
        private void awaitOthers(String place, int count) throws InterruptedException {
            CountDownLatch latch = entered.computeIfAbsent(place, _ -> new CountDownLatch(count));
            latch.countDown();
            if (!latch.await(3, TimeUnit.SECONDS)) {
                entered.put(place, new CountDownLatch(0));
            }
        }

        /** A native query would not do, because EclipseLink sends that through the transaction's connection. */
        private long read() {
            return entities.createQuery("SELECT COUNT(t) FROM Task t", Long.class)
                    .getSingleResult();
        }
    }
}
