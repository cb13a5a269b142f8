// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.jackson;

import java.util.List;

import jakarta.enterprise.context.RequestScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import org.jboss.resteasy.reactive.RestResponse;

/** The same methods without the annotation, and with each type of key. */
public abstract class JacksonShapes {
    @POST
    @Path("secured")
    public Staff.Secured secured(@HeaderParam("Idempotency-Key") String id) {
        return Staff.SECURED;
    }

    @POST
    @Path("list")
    @Produces("application/json")
    public List<Staff.Secured> list(@HeaderParam("Idempotency-Key") String id) {
        return List.of(Staff.SECURED);
    }

    @POST
    @Path("response")
    public Response response(@HeaderParam("Idempotency-Key") String id) {
        return Response.ok(Staff.MAPPED, "application/json").build();
    }

    @POST
    @Path("rest")
    @Produces("application/json")
    public RestResponse<Staff.Secured> rest(@HeaderParam("Idempotency-Key") String id) {
        return RestResponse.accepted(Staff.SECURED);
    }

    @POST
    @Path("mapper")
    @Produces("application/json")
    public Staff.Mapped mapper(@HeaderParam("Idempotency-Key") String id) {
        return Staff.MAPPED;
    }

    @Path("jackson/plain")
    @RequestScoped
    @Transactional
    public static class Plain extends JacksonShapes {}

    @Path("jackson/header")
    @RequestScoped
    @Transactional
    @Idempotent(type = KeyType.HEADER)
    public static class ByHeader extends JacksonShapes {}

    @Path("jackson/optional")
    @RequestScoped
    @Transactional
    @Idempotent(type = KeyType.OPTIONAL_HEADER)
    public static class ByOptionalHeader extends JacksonShapes {}

    @Path("jackson/token")
    @RequestScoped
    @Transactional
    @Idempotent(type = KeyType.TOKEN)
    public static class ByToken extends JacksonShapes {}

    @Path("jackson/argument")
    @RequestScoped
    @Transactional
    @Idempotent(
            key = "#{id}",
            payload = {})
    public static class ByArgument extends JacksonShapes {}

    @Path("jackson/claimed")
    @RequestScoped
    @Transactional
    @Idempotent(
            key = "#{id}",
            durability = Durability.CLAIMED,
            payload = {})
    public static class Claimed extends JacksonShapes {}
}
