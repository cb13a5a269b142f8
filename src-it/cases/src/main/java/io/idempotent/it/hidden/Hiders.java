// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.hidden;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.logging.Logger;
import java.util.zip.GZIPOutputStream;

import jakarta.annotation.Priority;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.MessageBodyWriter;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;

import io.idempotent.it.hidden.Hirings.Employee;

/** Holds the providers that hide a salary if the {@link SalaryView} is restricted. The request's path chooses one. */
public final class Hiders {
    static final String ADDRESS = "X-Real-IP";
    static final String OUTSIDE = "outside";

    /** The header in which a filter repeats the salary. */
    static final String SALARY_HEADER = "X-Salary";

    private static final String HIDER = "hider";

    private Hiders() {}

    /** Binds the providers that are not declared repeatable. */
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Undeclared {}

    /** Binds the writer interceptor. Quarkus writes a response in another way if there is none. */
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Intercepted {}

    /** Binds a filter that only reads the response. */
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Opaque {}

    /** Binds the filter that is declared repeatable. */
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Declared {}

    /** Binds {@link CommitPause}. */
    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Pausable {}

    /** Holds a request between its commit and its response. It is declared, and so does not change what is stored. */
    @Pausable
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE)
    public static class CommitPause {
        static final String PREFIX = "committed-";

        @AroundInvoke
        Object pause(InvocationContext call) throws Exception {
            try {
                return call.proceed();
            } finally {
                CDI.current().select(Disturbances.class).get().disturb(PREFIX + call.getParameters()[0]);
            }
        }
    }

    /** Restricts the view of a caller from outside the office. It removes the header, as filters do with credentials. */
    @Provider
    public static class Office implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            if (OUTSIDE.equals(request.getHeaderString(ADDRESS))) {
                SalaryView.current().restrict();
                request.setProperty(OUTSIDE, true);
            }
            request.getHeaders().remove(ADDRESS);
        }
    }

    /** Hides the salary in the ways that a response filter has. */
    @Provider
    @Undeclared
    public static class HidingFilter implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().putSingle("X-Response-Id", UUID.randomUUID().toString());
            String hider = request.getUriInfo().getPathParameters().getFirst(HIDER);
            boolean hides = SalaryView.hides();
            if (hider.startsWith("HEADER") && !hides && response.getStatus() < 400) {
                response.getHeaders().putSingle(SALARY_HEADER, "was raised");
            }
            if (!(response.getEntity() instanceof Employee employee)) {
                return;
            }
            response.getHeaders().putSingle(HIDER, hider);
            switch (hider) {
                case "FILTER", "OPAQUE_FILTER" -> {
                    employee.setSalary(hides ? "" : employee.getSalary());
                    response.getHeaders().putSingle(SALARY_HEADER, "is " + employee.getSalary());
                }
                case "ENVELOPE" -> response.setEntity(Map.of("data", hides ? "" : employee.getSalary()));
                case "BEAN" -> SalaryView.FINISH.getContext(SalaryView.class);
                case "FILTER_STREAM" -> response.setEntityStream(new Mask(response.getEntityStream(), hides));
                default -> {
                    // Another provider hides the salary, or none does.
                }
            }
        }
    }

    /** Hides the salary in the ways that a writer interceptor has, and compresses one of its responses. */
    @Provider
    @Intercepted
    @Priority(Priorities.ENTITY_CODER)
    public static class HidingInterceptor implements WriterInterceptor {
        @Override
        public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
            boolean hides = SalaryView.hides();
            if ("INTERCEPTOR".equals(context.getHeaders().getFirst(HIDER))) {
                if (hides && context.getEntity() instanceof Employee employee) {
                    employee.setSalary("");
                }
                context.getHeaders().putSingle("Content-Encoding", "gzip");
                GZIPOutputStream packed = new GZIPOutputStream(context.getOutputStream());
                context.setOutputStream(packed);
                context.proceed();
                packed.finish();
                return;
            }
            if ("INTERCEPTOR_STREAM".equals(context.getHeaders().getFirst(HIDER))) {
                context.setOutputStream(new Mask(context.getOutputStream(), hides));
            }
            context.proceed();
        }
    }

    /** Hides nothing, but reads a property and the entity. */
    @Provider
    @Opaque
    public static class LoggingFilter implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            Logger.getLogger("bodies").fine(request.getProperty("user") + " got " + response.getEntity());
        }
    }

    /** Hides the salary from callers outside the office, whether or not the method has run. */
    @Provider
    @Declared
    public static class OfficeOnly implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (request.getProperty(OUTSIDE) != null && response.getEntity() instanceof Employee employee) {
                employee.setSalary("");
            }
        }
    }

    /** Leaves the salary out while it writes. */
    @Provider
    @Produces(Hirings.OWN_TYPE)
    public static class HidingWriter implements MessageBodyWriter<Employee> {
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
            String salary = SalaryView.hides() ? "" : entity.getSalary();
            body.write(("salary=" + salary).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Leaves the salary out of the response to an exception. */
    @Provider
    public static class HidingMapper implements ExceptionMapper<Hirings.Declined> {
        @Override
        public Response toResponse(Hirings.Declined declined) {
            return Response.status(422)
                    .type(MediaType.TEXT_PLAIN_TYPE)
                    .entity("declined " + (SalaryView.hides() ? "" : declined.getMessage()))
                    .build();
        }
    }

    /** Replaces the letters of the salary. */
    private static final class Mask extends FilterOutputStream {
        private final boolean hides;

        Mask(OutputStream client, boolean hides) {
            super(client);
            this.hides = hides;
        }

        @Override
        public void write(int octet) throws IOException {
            out.write(hides && Hirings.SALARY.indexOf(octet) >= 0 ? '*' : octet);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int i = offset; i < offset + length; i++) {
                write(bytes[i]);
            }
        }
    }
}
