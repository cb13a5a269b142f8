// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.shapes;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.List;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.MessageBodyWriter;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;

/** Providers that hide an employee's salary. */
public final class Shapers {
    static final String OWN_TYPE = "application/x-employee";

    private Shapers() {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Filtered {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Intercepted {}

    private static boolean isPublic() {
        return CDI.current().select(Audience.class).get().takePublic();
    }

    private static void blank(Object entity) {
        if (entity instanceof Employee employee) {
            employee.salary = "";
        } else if (entity instanceof List<?> list) {
            list.forEach(Shapers::blank);
        }
    }

    @Provider
    @Filtered
    @ApplicationScoped
    public static class Filter implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().remove("X-Salary");
            if (response.getEntity() instanceof String text) {
                response.setEntity(text.replace("SECRET", ""));
            } else if (!request.getUriInfo().getPath().endsWith("asked") || isPublic()) {
                blank(response.getEntity());
            }
        }
    }

    @Provider
    @Intercepted
    @ApplicationScoped
    public static class Blanking implements WriterInterceptor {
        @Override
        public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
            blank(context.getEntity());
            context.proceed();
        }
    }

    @Provider
    @Produces(OWN_TYPE)
    @ApplicationScoped
    public static class ViewWriter implements MessageBodyWriter<Employee> {
        @Override
        public boolean isWriteable(Class<?> type, Type generic, Annotation[] annotations, MediaType mediaType) {
            return type == Employee.class;
        }

        @Override
        public void writeTo(
                Employee entity,
                Class<?> type,
                Type generic,
                Annotation[] annotations,
                MediaType mediaType,
                MultivaluedMap<String, Object> headers,
                OutputStream body)
                throws IOException {
            body.write((isPublic() ? entity.name : entity.salary).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Reports whether filters can see a replay. Also hides a response from the library, as a crash after the commit does. */
    @Provider
    @ApplicationScoped
    public static class Probe implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (response.getHeaderString("Idempotent-Replayed") != null) {
                response.getHeaders().putSingle("X-Seen-As-Replay", "true");
            }
            if (request.getHeaderString("X-Crash") != null) {
                request.removeProperty("io.idempotent.jaxrs.answer");
            }
        }
    }
}
