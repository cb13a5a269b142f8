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
import io.quarkus.resteasy.reactive.jackson.CustomSerialization;
import io.quarkus.resteasy.reactive.jackson.EnableSecureSerialization;

/** As {@link JacksonShapes}, for the annotations that Quarkus ignores on an inherited method. */
@Path("annotated")
@RequestScoped
@Transactional
@Produces("application/json")
public class AnnotatedMethods {
    @POST
    @Path("plain/response")
    @EnableSecureSerialization
    public Response plainResponse() {
        return Response.ok(Staff.SECURED).build();
    }

    @POST
    @Path("header/response")
    @EnableSecureSerialization
    @Idempotent(type = KeyType.HEADER)
    public Response headerResponse() {
        return Response.ok(Staff.SECURED).build();
    }

    @POST
    @Path("optional/response")
    @EnableSecureSerialization
    @Idempotent(type = KeyType.OPTIONAL_HEADER)
    public Response optionalResponse() {
        return Response.ok(Staff.SECURED).build();
    }

    @POST
    @Path("token/response")
    @EnableSecureSerialization
    @Idempotent(type = KeyType.TOKEN)
    public Response tokenResponse() {
        return Response.ok(Staff.SECURED).build();
    }

    @POST
    @Path("argument/response")
    @EnableSecureSerialization
    @Idempotent(key = "#{id}")
    public Response argumentResponse(@HeaderParam("Idempotency-Key") String id) {
        return Response.ok(Staff.SECURED).build();
    }

    @POST
    @Path("claimed/response")
    @EnableSecureSerialization
    @Idempotent(key = "#{id}", durability = Durability.CLAIMED)
    public Response claimedResponse(@HeaderParam("Idempotency-Key") String id) {
        return Response.ok(Staff.SECURED).build();
    }

    @POST
    @Path("plain/view")
    @JsonView(Staff.Open.class)
    public Staff.Viewed plainView() {
        return Staff.VIEWED;
    }

    @POST
    @Path("header/view")
    @JsonView(Staff.Open.class)
    @Idempotent(type = KeyType.HEADER)
    public Staff.Viewed headerView() {
        return Staff.VIEWED;
    }

    @POST
    @Path("optional/view")
    @JsonView(Staff.Open.class)
    @Idempotent(type = KeyType.OPTIONAL_HEADER)
    public Staff.Viewed optionalView() {
        return Staff.VIEWED;
    }

    @POST
    @Path("token/view")
    @JsonView(Staff.Open.class)
    @Idempotent(type = KeyType.TOKEN)
    public Staff.Viewed tokenView() {
        return Staff.VIEWED;
    }

    @POST
    @Path("argument/view")
    @JsonView(Staff.Open.class)
    @Idempotent(key = "#{id}")
    public Staff.Viewed argumentView(@HeaderParam("Idempotency-Key") String id) {
        return Staff.VIEWED;
    }

    @POST
    @Path("claimed/view")
    @JsonView(Staff.Open.class)
    @Idempotent(key = "#{id}", durability = Durability.CLAIMED)
    public Staff.Viewed claimedView(@HeaderParam("Idempotency-Key") String id) {
        return Staff.VIEWED;
    }

    @POST
    @Path("plain/custom")
    @CustomSerialization(Staff.Writers.class)
    public Staff.Custom plainCustom() {
        return Staff.CUSTOM;
    }

    @POST
    @Path("header/custom")
    @CustomSerialization(Staff.Writers.class)
    @Idempotent(type = KeyType.HEADER)
    public Staff.Custom headerCustom() {
        return Staff.CUSTOM;
    }

    @POST
    @Path("optional/custom")
    @CustomSerialization(Staff.Writers.class)
    @Idempotent(type = KeyType.OPTIONAL_HEADER)
    public Staff.Custom optionalCustom() {
        return Staff.CUSTOM;
    }

    @POST
    @Path("token/custom")
    @CustomSerialization(Staff.Writers.class)
    @Idempotent(type = KeyType.TOKEN)
    public Staff.Custom tokenCustom() {
        return Staff.CUSTOM;
    }

    @POST
    @Path("argument/custom")
    @CustomSerialization(Staff.Writers.class)
    @Idempotent(key = "#{id}")
    public Staff.Custom argumentCustom(@HeaderParam("Idempotency-Key") String id) {
        return Staff.CUSTOM;
    }

    @POST
    @Path("claimed/custom")
    @CustomSerialization(Staff.Writers.class)
    @Idempotent(key = "#{id}", durability = Durability.CLAIMED)
    public Staff.Custom claimedCustom(@HeaderParam("Idempotency-Key") String id) {
        return Staff.CUSTOM;
    }
}
