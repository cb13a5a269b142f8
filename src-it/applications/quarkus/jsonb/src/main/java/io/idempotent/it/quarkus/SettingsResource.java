// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** Its responses show whether the settings of the {@link SecretStore} apply. Each run returns another body. */
@Path("settings")
@ApplicationScoped
@Produces("text/plain")
public class SettingsResource {
    @POST
    @Path("optional")
    @Transactional
    @Idempotent(name = "settings-optional", type = KeyType.OPTIONAL_HEADER)
    public String optional(@HeaderParam("X-Key") String key) {
        return UUID.randomUUID().toString();
    }

    @POST
    @Path("large")
    @Transactional
    @Idempotent(name = "settings-large", type = KeyType.HEADER)
    public String large() {
        return UUID.randomUUID().toString().repeat(100);
    }

    @POST
    @Path("token")
    @Transactional
    @Idempotent(name = "settings-token", type = KeyType.TOKEN)
    public String token() {
        return UUID.randomUUID().toString();
    }

    @POST
    @Path("masked/{event}")
    @Masked
    @Transactional
    @Idempotent(name = "settings-masked", key = "#{event}")
    public String masked(@PathParam("event") String event) {
        return "secret " + UUID.randomUUID();
    }

    /** Binds the {@link Mask}. */
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Masked {}

    /** Hides the body from callers without a header, and removes that header before the library's main filter runs. */
    @Provider
    @Masked
    public static class Mask implements ContainerRequestFilter, ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            request.setProperty("partner", request.getHeaders().remove("X-Partner") != null);
        }

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (response.getStatus() == 200 && !Boolean.TRUE.equals(request.getProperty("partner"))) {
                response.setEntity("masked");
            }
        }
    }
}
