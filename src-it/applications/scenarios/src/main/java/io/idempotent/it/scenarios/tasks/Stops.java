// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.ext.Provider;

/** Stops requests at named places until the test lets them go on. */
@Path("stops")
@ApplicationScoped
public class Stops {
    private final Map<String, CompletableFuture<String>> signals = new ConcurrentHashMap<>();

    /** Names the stop that follows the commit of the transaction in which the event is fired. */
    public record Commit(String stop) {}

    /** Reports that a request has reached the server, just before the library's filter sees it. */
    @Provider
    @Priority(Priorities.AUTHENTICATION)
    public static class Arrivals implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            String name = request.getHeaderString("X-Request-Id");
            if (name != null) {
                CDI.current().select(Stops.class).get().reach(name);
            }
        }
    }

    public void reach(String stop) {
        findSignal("reached " + stop).complete(stop);
    }

    public void stopAt(String stop) {
        reach(stop);
        findSignal("released " + stop).join();
    }

    void stopAfterCommit(@Observes(during = TransactionPhase.AFTER_SUCCESS) Commit commit) {
        stopAt(commit.stop());
    }

    @GET
    public String ready() {
        return "ready";
    }

    /** Responds as soon as a request has reached the stop. */
    @POST
    @Path("await/{stop}")
    public void await(@PathParam("stop") String stop) {
        findSignal("reached " + stop).join();
    }

    @POST
    @Path("release/{stop}")
    public void release(@PathParam("stop") String stop) {
        findSignal("released " + stop).complete(stop);
    }

    private CompletableFuture<String> findSignal(String name) {
        return signals.computeIfAbsent(name, any -> new CompletableFuture<String>().orTimeout(1, TimeUnit.MINUTES));
    }
}
