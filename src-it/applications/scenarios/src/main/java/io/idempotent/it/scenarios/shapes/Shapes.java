// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.shapes;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.GenericEntity;
import jakarta.ws.rs.core.Response;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import net.gateway.Redactions;
import org.corp.Views;

/** The same methods without the annotation, and with each type of key. */
public abstract class Shapes {
    @Inject
    Audience audience;

    @POST
    @Path("entity")
    @Produces("application/json")
    @Shapers.Filtered
    public Employee entity(@HeaderParam("Idempotency-Key") String id) {
        return new Employee();
    }

    @POST
    @Path("list")
    @Produces("application/json")
    @Shapers.Filtered
    public List<Employee> list(@HeaderParam("Idempotency-Key") String id) {
        return List.of(new Employee());
    }

    @POST
    @Path("response")
    @Produces("application/json")
    @Shapers.Filtered
    public Response response(@HeaderParam("Idempotency-Key") String id) {
        return Response.status(201)
                .entity(new Employee())
                .tag("1")
                .header("X-Salary", "SECRET")
                .build();
    }

    @POST
    @Path("generic")
    @Produces("application/json")
    @Shapers.Filtered
    public Response generic(@HeaderParam("Idempotency-Key") String id) {
        return Response.ok(new GenericEntity<List<Employee>>(List.of(new Employee())) {})
                .build();
    }

    @POST
    @Path("text")
    @Produces("text/plain")
    @Shapers.Filtered
    public String text(@HeaderParam("Idempotency-Key") String id) {
        return "Ann \u00c5 SECRET";
    }

    @POST
    @Path("intercepted")
    @Produces("application/json")
    @Shapers.Intercepted
    public Response intercepted(@HeaderParam("Idempotency-Key") String id) {
        return Response.ok(new Employee()).build();
    }

    @POST
    @Path("undeclared")
    public Response undeclared(@HeaderParam("Idempotency-Key") String id) {
        return Response.ok("Ann").build();
    }

    @POST
    @Path("stream")
    @Produces("text/csv")
    public Response stream(@HeaderParam("Idempotency-Key") String id) {
        return Response.ok(new ByteArrayInputStream("Ann".getBytes(StandardCharsets.UTF_8)))
                .build();
    }

    @POST
    @Path("asked")
    @Produces("application/json")
    @Shapers.Filtered
    public Employee asked(@HeaderParam("Idempotency-Key") String id) {
        audience.setPublic();
        return new Employee();
    }

    @POST
    @Path("view")
    @Produces(Shapers.OWN_TYPE)
    public Employee view(@HeaderParam("Idempotency-Key") String id) {
        audience.setPublic();
        return new Employee();
    }

    @POST
    @Path("viewResponse")
    @Produces(Shapers.OWN_TYPE)
    public Response viewResponse(@HeaderParam("Idempotency-Key") String id) {
        audience.setPublic();
        return Response.ok(new Employee()).build();
    }

    @POST
    @Path("flagged")
    @Produces("application/json")
    @Redactions.OfEntity
    public Employee flagged(@HeaderParam("Idempotency-Key") String id) {
        Views.CURRENT.restrict();
        return new Employee();
    }

    @POST
    @Path("filterStream")
    @Produces("application/json")
    @Redactions.OfFilterStream
    public Employee filterStream(@HeaderParam("Idempotency-Key") String id) {
        Views.CURRENT.restrict();
        return new Employee();
    }

    @POST
    @Path("interceptorStream")
    @Produces("application/json")
    @Redactions.OfInterceptorStream
    public Employee interceptorStream(@HeaderParam("Idempotency-Key") String id) {
        Views.CURRENT.restrict();
        return new Employee();
    }

    @Path("shapes/plain")
    @RequestScoped
    @Transactional
    public static class Plain extends Shapes {}

    @Path("shapes/header")
    @RequestScoped
    @Transactional
    @Idempotent(type = KeyType.HEADER)
    public static class ByHeader extends Shapes {}

    @Path("shapes/optional")
    @RequestScoped
    @Transactional
    @Idempotent(type = KeyType.OPTIONAL_HEADER)
    public static class ByOptionalHeader extends Shapes {}

    @Path("shapes/token")
    @RequestScoped
    @Transactional
    @Idempotent(type = KeyType.TOKEN)
    public static class ByToken extends Shapes {}

    @Path("shapes/argument")
    @RequestScoped
    @Transactional
    @Idempotent(
            key = "#{id}",
            payload = {})
    public static class ByArgument extends Shapes {}

    @Path("shapes/claimed")
    @RequestScoped
    @Transactional
    @Idempotent(
            key = "#{id}",
            durability = Durability.CLAIMED,
            payload = {})
    public static class Claimed extends Shapes {}
}
