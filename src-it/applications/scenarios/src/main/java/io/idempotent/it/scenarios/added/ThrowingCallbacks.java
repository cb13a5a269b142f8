// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.added;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;

import io.idempotent.AnonymousAccess;
import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;

/** Runs calls in transactions that have a broken {@code afterCompletion}. The first run of each key rolls back. */
@Path("callbacks")
@RequestScoped
@Produces("text/plain")
public class ThrowingCallbacks {
    @Inject
    Service service;

    @POST
    @Path("header/{key}")
    @Transactional
    @Idempotent(name = "callback-header", type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW)
    public String header(@PathParam("key") String key) {
        return service.run(key);
    }

    @POST
    @Path("own/{key}")
    public String own(@PathParam("key") String key) {
        return service.book(key);
    }

    @POST
    @Path("joined/{key}")
    @Transactional
    public String joined(@PathParam("key") String key) {
        return service.book(key);
    }

    @POST
    @Path("claimed/{key}")
    public String claimed(@PathParam("key") String key) {
        return service.claim(key);
    }

    @POST
    @Path("stage/{key}")
    public String stage(@PathParam("key") String key) {
        return service.bookLater(key).toCompletableFuture().join();
    }

    /** Counts the runs of each key. */
    @ApplicationScoped
    public static class Service {
        private final Map<String, Integer> runs = new ConcurrentHashMap<>();

        @Inject
        TransactionSynchronizationRegistry transaction;

        @Transactional
        @Idempotent(name = "callback-book", key = "#{key}")
        public String book(String key) {
            return run(key);
        }

        @Transactional
        @Idempotent(name = "callback-claim", key = "#{key}", durability = Durability.CLAIMED)
        public String claim(String key) {
            return run(key);
        }

        @Transactional
        @Idempotent(name = "callback-stage", key = "#{key}", recovery = Recovery.RETRY)
        public CompletionStage<String> bookLater(String key) {
            return CompletableFuture.completedFuture(run(key));
        }

        String run(String key) {
            transaction.registerInterposedSynchronization(new BrokenCallback());
            int run = runs.merge(key, 1, Integer::sum);
            if (run == 1) {
                throw new IllegalStateException("The first run fails");
            }
            return "run " + run;
        }
    }

    private static final class BrokenCallback implements Synchronization {
        @Override
        public void beforeCompletion() {}

        @Override
        public void afterCompletion(int status) {
            throw new IllegalStateException("The callback is broken");
        }
    }
}
