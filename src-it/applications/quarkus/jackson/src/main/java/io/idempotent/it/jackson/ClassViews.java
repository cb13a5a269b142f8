// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.jackson;

import jakarta.enterprise.context.RequestScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;

import com.fasterxml.jackson.annotation.JsonView;
import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** As {@link JacksonShapes}, with the view on the class. */
@JsonView(Staff.Open.class)
public abstract class ClassViews {
    @POST
    @Path("entity")
    @Produces("application/json")
    public Staff.Viewed entity(@HeaderParam("Idempotency-Key") String id) {
        return Staff.VIEWED;
    }

    @POST
    @Path("response")
    @Produces("application/json")
    public Response response(@HeaderParam("Idempotency-Key") String id) {
        return Response.ok(Staff.VIEWED).build();
    }

    @Path("class-view/plain")
    @RequestScoped
    @Transactional
    @JsonView(Staff.Open.class)
    public static class Plain extends ClassViews {}

    @Path("class-view/header")
    @RequestScoped
    @Transactional
    @JsonView(Staff.Open.class)
    @Idempotent(type = KeyType.HEADER)
    public static class ByHeader extends ClassViews {}

    @Path("class-view/optional")
    @RequestScoped
    @Transactional
    @JsonView(Staff.Open.class)
    @Idempotent(type = KeyType.OPTIONAL_HEADER)
    public static class ByOptionalHeader extends ClassViews {}

    @Path("class-view/token")
    @RequestScoped
    @Transactional
    @JsonView(Staff.Open.class)
    @Idempotent(type = KeyType.TOKEN)
    public static class ByToken extends ClassViews {}

    @Path("class-view/argument")
    @RequestScoped
    @Transactional
    @JsonView(Staff.Open.class)
    @Idempotent(
            key = "#{id}",
            payload = {})
    public static class ByArgument extends ClassViews {}

    @Path("class-view/claimed")
    @RequestScoped
    @Transactional
    @JsonView(Staff.Open.class)
    @Idempotent(
            key = "#{id}",
            durability = Durability.CLAIMED,
            payload = {})
    public static class Claimed extends ClassViews {}
}
