// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;

/**
 * What companies put around all of their resources, none of it with a priority: a check of their customers' rights, an
 * envelope around every response, and gzip. Here it is around the requests that ask for it.
 */
@Provider
@ApplicationScoped
@CompanyStandard.Applied
public class CompanyStandard implements ContainerRequestFilter, ContainerResponseFilter, WriterInterceptor {
    private static final String ASKED = "company-standard";

    /** Not on all resources: Quarkus writes in another way if there is a writer interceptor. */
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Applied {}

    /** For the server. */
    public CompanyStandard() {
        // What is known of a request travels with it.
    }

    @Override
    public void filter(ContainerRequestContext request) {
        String customer = request.getHeaderString("X-Customer");
        if (customer != null) {
            request.setProperty(ASKED, true);
        }
        if ("suspended".equals(customer)) {
            request.abortWith(Response.status(Response.Status.FORBIDDEN).build());
        }
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (request.getProperty(ASKED) != null && response.hasEntity()) {
            response.setEntity(
                    Map.of("data", response.getEntity()), new Annotation[0], MediaType.APPLICATION_JSON_TYPE);
        }
    }

    @Override
    public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
        if (context.getProperty(ASKED) == null) {
            context.proceed();
            return;
        }
        OutputStream client = context.getOutputStream();
        // RESTEasy sends the headers with the first byte, which the stream writes when it is made.
        context.getHeaders().putSingle("Content-Encoding", "gzip");
        GZIPOutputStream packed = new GZIPOutputStream(client);
        context.setOutputStream(packed);
        context.proceed();
        packed.finish();
        context.setOutputStream(client);
    }
}
