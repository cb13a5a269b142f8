// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.hidden;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.ServiceUnavailableException;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;

/** Holds the first response under a key in a filter, or lets that filter throw. No header asks for it, since that would change the caller. */
@Path("disturbances")
@ApplicationScoped
public class Disturbances {
    private final Set<String> failing = ConcurrentHashMap.newKeySet();
    private final Set<String> crashing = ConcurrentHashMap.newKeySet();
    private final Set<String> holding = ConcurrentHashMap.newKeySet();
    private final Map<String, CompletableFuture<String>> signals = new ConcurrentHashMap<>();

    /** Binds {@link DisturbingFilter}. */
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Disturbed {}

    /** Runs after the commit, and before the filters that hide. */
    @Provider
    @Disturbed
    @Priority(Priorities.USER + 1000)
    public static class DisturbingFilter implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            CDI.current()
                    .select(Disturbances.class)
                    .get()
                    .disturb(String.valueOf(request.getHeaderString("Idempotency-Key")));
        }
    }

    void disturb(String key) {
        if (failing.remove(key)) {
            throw new ServiceUnavailableException();
        }
        if (crashing.remove(key)) {
            throw new IllegalStateException("staged");
        }
        if (holding.remove(key)) {
            signal("reached " + key).complete(key);
            signal("released " + key).join();
        }
    }

    private CompletableFuture<String> signal(String name) {
        return signals.computeIfAbsent(name, any -> new CompletableFuture<String>().orTimeout(2, TimeUnit.MINUTES));
    }

    @POST
    @Path("fail/{key}")
    public void fail(@PathParam("key") String key) {
        failing.add(key);
    }

    /** Lets the filter throw an exception that has no mapper. */
    @POST
    @Path("crash/{key}")
    public void crash(@PathParam("key") String key) {
        crashing.add(key);
    }

    @POST
    @Path("hold/{key}")
    public void hold(@PathParam("key") String key) {
        holding.add(key);
    }

    /** Responds as soon as the response under this key is held. */
    @POST
    @Path("await/{key}")
    public void await(@PathParam("key") String key) {
        signal("reached " + key).join();
    }

    @POST
    @Path("release/{key}")
    public void release(@PathParam("key") String key) {
        signal("released " + key).complete(key);
    }
}
