// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.charset.StandardCharsets;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;

/** Reads the raw body as a signature check does. The right signature is the body itself. */
@Provider
@ApplicationScoped
@WebhookSignature.Signed
public class WebhookSignature implements ContainerRequestFilter {
    /** Binds this filter to a resource. */
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Signed {}

    @Override
    public void filter(ContainerRequestContext request) throws IOException {
        byte[] body = request.getEntityStream().readAllBytes();
        request.setEntityStream(new ByteArrayInputStream(body));
        if (!new String(body, StandardCharsets.UTF_8).equals(request.getHeaderString("X-Signature"))) {
            request.abortWith(Response.status(Response.Status.FORBIDDEN).build());
        }
    }
}
