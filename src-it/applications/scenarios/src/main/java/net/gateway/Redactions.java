// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package net.gateway;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;

import io.idempotent.it.scenarios.shapes.Employee;
import org.corp.Views;

/** Undeclared providers that hide a salary if the resource method has asked for that. */
public final class Redactions {
    private Redactions() {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface OfEntity {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface OfFilterStream {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface OfInterceptorStream {}

    @Provider
    @ApplicationScoped
    @OfEntity
    public static class Blanking implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) throws IOException {
            if (Views.CURRENT.take() && response.getEntity() instanceof Employee employee) {
                employee.salary = "";
            }
        }
    }

    @Provider
    @ApplicationScoped
    @OfFilterStream
    public static class MaskingFilter implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) throws IOException {
            if (Views.CURRENT.take()) {
                response.setEntityStream(new Mask(response.getEntityStream()));
            }
        }
    }

    @Provider
    @ApplicationScoped
    @OfInterceptorStream
    public static class MaskingInterceptor implements WriterInterceptor {
        @Override
        public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
            if (Views.CURRENT.take()) {
                context.setOutputStream(new Mask(context.getOutputStream()));
            }
            context.proceed();
        }
    }

    /** Replaces the letters of the word SECRET. */
    private static final class Mask extends FilterOutputStream {
        Mask(OutputStream client) {
            super(client);
        }

        @Override
        public void write(int octet) throws IOException {
            out.write("SECRT".indexOf(octet) < 0 ? octet : '*');
        }
    }
}
