// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package com.shop;

import java.util.Map;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.bind.adapter.JsonbAdapter;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.Suspended;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;
import net.gateway.Filters;
import org.corp.Views;

/** The same methods without the annotation, and with each type of key. */
public abstract class Payroll {
    public static class Employee {
        public String name = "Ann";
        public String salary = "SECRET";
    }

    public static class Contract {
        @JsonbTypeAdapter(Redaction.class)
        public String salary = "SECRET";
    }

    public static class Redaction implements JsonbAdapter<String, String> {
        @Override
        public String adaptToJson(String salary) {
            return Views.CURRENT.take() ? "" : salary;
        }

        @Override
        public String adaptFromJson(String salary) {
            return salary;
        }
    }

    public static class Declined extends RuntimeException {
        public Declined(String message) {
            super(message);
        }
    }

    public static class DeclinedMapper implements ExceptionMapper<Declined> {
        @Override
        public Response toResponse(Declined declined) {
            return Response.status(422)
                    .type("text/plain")
                    .entity(Views.CURRENT.take() ? "no" : declined.getMessage())
                    .build();
        }
    }

    @POST
    @Path("entity")
    @Produces("application/json")
    @Filters.Blanked
    public Employee entity(@HeaderParam("Idempotency-Key") String id) {
        Views.CURRENT.restrict();
        return new Employee();
    }

    @POST
    @Path("response")
    @Produces("application/json")
    @Filters.Blanked
    public Response response(@HeaderParam("Idempotency-Key") String id) {
        Views.CURRENT.restrict();
        return Response.ok(new Employee()).build();
    }

    @POST
    @Path("primitive")
    @Produces("application/json")
    @Filters.Blanked
    public int primitive(@HeaderParam("Idempotency-Key") String id) {
        Views.CURRENT.restrict();
        return 5000;
    }

    @POST
    @Path("dynamic")
    @Produces("application/json")
    public Employee dynamic(@HeaderParam("Idempotency-Key") String id) {
        Views.CURRENT.restrict();
        return new Employee();
    }

    @POST
    @Path("filterStream")
    @Produces("application/json")
    @Filters.MaskedByFilter
    public Employee filterStream(@HeaderParam("Idempotency-Key") String id) {
        Views.CURRENT.restrict();
        return new Employee();
    }

    @POST
    @Path("interceptorStream")
    @Produces("application/json")
    @Filters.MaskedByInterceptor
    public Employee interceptorStream(@HeaderParam("Idempotency-Key") String id) {
        Views.CURRENT.restrict();
        return new Employee();
    }

    @POST
    @Path("serializer")
    @Produces("application/json")
    public Contract serializer(@HeaderParam("Idempotency-Key") String id) {
        Views.CURRENT.restrict();
        return new Contract();
    }

    @POST
    @Path("exception")
    @Produces("application/json")
    public Employee exception(@HeaderParam("Idempotency-Key") String id) {
        Views.CURRENT.restrict();
        throw new Declined("SECRET");
    }

    @POST
    @Path("open")
    @Produces("application/json")
    @Filters.Blanked
    public Employee open(@HeaderParam("Idempotency-Key") String id) {
        return new Employee();
    }

    @POST
    @Path("harmless")
    @Produces("application/json")
    public Employee harmless(@HeaderParam("Idempotency-Key") String id) {
        Filters.LOG_CONTEXT.get().put("id", id);
        return new Employee();
    }

    @POST
    @Path("declared")
    @Produces("application/json")
    @Filters.Audited
    public Employee declared(@HeaderParam("Idempotency-Key") String id) {
        return new Employee();
    }

    @POST
    @Path("wrapped")
    @Produces("application/json")
    @Filters.Wrapped
    public Response wrapped(@HeaderParam("Idempotency-Key") String id) {
        return Response.ok(Map.of("count", 1)).build();
    }

    @Path("payroll/plain")
    @ApplicationScoped
    public static class Plain extends Payroll {}

    @Path("payroll/header")
    @ApplicationScoped
    @Transactional
    @Idempotent(type = KeyType.HEADER, replayOn = Declined.class)
    public static class ByHeader extends Payroll {}

    @Path("payroll/argument")
    @ApplicationScoped
    @Transactional
    @Idempotent(
            key = "#{id}",
            replayOn = Declined.class,
            shared = true,
            payload = {})
    public static class ByArgument extends Payroll {}

    @Path("payroll/async")
    @ApplicationScoped
    @Produces("application/json")
    @Idempotent(type = KeyType.HEADER, durability = Durability.VOLATILE, recovery = Recovery.RETRY)
    public static class Async {
        @POST
        @Path("{thread}")
        @Filters.Blanked
        public void resume(@PathParam("thread") String thread, @Suspended AsyncResponse response)
                throws InterruptedException {
            Runnable resume = () -> {
                Views.CURRENT.restrict();
                response.resume(new Employee());
                Views.CURRENT.take();
            };
            Thread worker = new Thread(resume);
            switch (thread) {
                case "own" -> resume.run();
                case "joined" -> {
                    worker.start();
                    worker.join();
                }
                default -> worker.start();
            }
        }
    }
}
