// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.module;

import java.util.Map;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Application;

/** An application that turns off the service loader, through which JAX-RS would find the library's feature. */
@ApplicationPath("api")
public class WithoutServices extends Application {
    @Override
    public Map<String, Object> getProperties() {
        return Map.of("jakarta.ws.rs.loadServices", false);
    }

    @Path("ready")
    public static class Ready {
        @GET
        public String ready() {
            return "ready";
        }
    }
}
