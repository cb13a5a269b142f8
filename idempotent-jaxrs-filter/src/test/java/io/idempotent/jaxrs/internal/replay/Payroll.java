// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import jakarta.annotation.Priority;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.MessageBodyWriter;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.jakarta.rs.cfg.EndpointConfigBase;
import com.fasterxml.jackson.jakarta.rs.cfg.ObjectWriterInjector;
import com.fasterxml.jackson.jakarta.rs.cfg.ObjectWriterModifier;
import io.idempotent.jaxrs.RepeatableProvider;

/** The methods, entities and providers of a {@link StubbedEndpoint}. */
public final class Payroll {
    static final ThreadLocal<Boolean> HIDES_SALARY = ThreadLocal.withInitial(() -> false);

    Response pay() {
        return Response.ok(new Payslip()).build();
    }

    CompletionStage<Response> payLater() {
        return CompletableFuture.completedFuture(pay());
    }

    Object[] mentionRecords() {
        return new Object[] {new Bonus(1), new Refund(1), new Fine(1)};
    }

    public record Bonus(int bonus) {}

    public record Refund(int amount) {}

    public record Fine(int amount) {}

    static class Cors implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().add("Access-Control-Allow-Origin", "*");
        }
    }

    public static class Payslip {
        public int salary = 60;
    }

    /** Its getter clears the view of its thread, as Jackson's writer does. */
    public static class ViewedPayslip {
        public int getSalary() {
            return ObjectWriterInjector.getAndClear() == null ? 60 : 0;
        }
    }

    static class HeaderFilter implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            // With this call, the library cannot prove that the filter only sets headers.
            request.setProperty("filtered", true);
            response.getHeaders().add("X-Office", "north");
        }
    }

    @RepeatableProvider
    static class DeclaredFilter extends HeaderFilter {}

    static class ExtendedFilter extends DeclaredFilter {}

    @Priority(-1)
    static class OutermostFilter extends HeaderFilter {}

    @Priority(ResponsePipeline.INNERMOST)
    static class InnermostFilter extends HeaderFilter {}

    static class OpaqueFilter implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (HIDES_SALARY.get()) {
                response.setEntity("hidden");
            }
        }
    }

    static class OpaqueMapper implements ExceptionMapper<RuntimeException> {
        @Override
        public Response toResponse(RuntimeException thrown) {
            return Response.status(422)
                    .entity(HIDES_SALARY.get() ? "hidden" : "60")
                    .build();
        }
    }

    static class OpaqueWriter implements MessageBodyWriter<Object> {
        @Override
        public boolean isWriteable(Class<?> type, Type generic, Annotation[] annotations, MediaType mediaType) {
            return true;
        }

        @Override
        public void writeTo(
                Object entity,
                Class<?> type,
                Type generic,
                Annotation[] annotations,
                MediaType mediaType,
                MultivaluedMap<String, Object> headers,
                OutputStream body)
                throws IOException {
            body.write(HIDES_SALARY.get() ? '0' : '6');
        }
    }

    static class View extends ObjectWriterModifier {
        @Override
        public ObjectWriter modify(
                EndpointConfigBase<?> endpoint,
                MultivaluedMap<String, Object> headers,
                Object value,
                ObjectWriter writer,
                JsonGenerator generator) {
            return writer;
        }
    }
}
