// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.settings;

import java.util.UUID;
import java.util.function.ToIntFunction;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Application;

/** Reports which methods of the {@link Counter} run again for a duplicate. */
@Path("runs")
@ApplicationScoped
public class Runs {
    @Inject
    Counter counter;

    /** Activates JAX-RS. */
    @ApplicationPath("api")
    public static class Api extends Application {}

    @GET
    @Produces("text/plain")
    public String report() {
        return "dotted=" + runsAgain(counter::dotted)
                + " profiled=" + runsAgain(counter::profiled)
                + " variable=" + runsAgain(counter::variable);
    }

    private static boolean runsAgain(ToIntFunction<String> method) {
        String key = UUID.randomUUID().toString();
        int first = method.applyAsInt(key);
        return method.applyAsInt(key) > first;
    }
}
