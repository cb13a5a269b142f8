// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.jackson;

import java.util.List;

import jakarta.enterprise.context.RequestScoped;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;
import io.smallrye.mutiny.Uni;
import org.jboss.resteasy.reactive.RestResponse;

/** As {@link JacksonShapes}, on the event loop. */
public abstract class UniShapes {
    @POST
    @Path("secured")
    public Uni<Staff.Secured> secured(@HeaderParam("Idempotency-Key") String id) {
        return Uni.createFrom().item(Staff.SECURED);
    }

    @POST
    @Path("list")
    @Produces("application/json")
    public Uni<List<Staff.Secured>> list(@HeaderParam("Idempotency-Key") String id) {
        return Uni.createFrom().item(List.of(Staff.SECURED));
    }

    @POST
    @Path("response")
    public Uni<Response> response(@HeaderParam("Idempotency-Key") String id) {
        return Uni.createFrom()
                .item(Response.ok(Staff.MAPPED, "application/json").build());
    }

    @POST
    @Path("rest")
    @Produces("application/json")
    public Uni<RestResponse<Staff.Mapped>> rest(@HeaderParam("Idempotency-Key") String id) {
        return Uni.createFrom().item(RestResponse.accepted(Staff.MAPPED));
    }

    @POST
    @Path("mapper")
    @Produces("application/json")
    public Uni<Staff.Mapped> mapper(@HeaderParam("Idempotency-Key") String id) {
        return Uni.createFrom().item(Staff.MAPPED);
    }

    @Path("uni/plain")
    @RequestScoped
    public static class Plain extends UniShapes {}

    @Path("uni/header")
    @RequestScoped
    @Idempotent(type = KeyType.HEADER, recovery = Recovery.RETRY)
    public static class ByHeader extends UniShapes {}

    @Path("uni/optional")
    @RequestScoped
    @Idempotent(type = KeyType.OPTIONAL_HEADER, recovery = Recovery.RETRY)
    public static class ByOptionalHeader extends UniShapes {}

    @Path("uni/token")
    @RequestScoped
    @Idempotent(type = KeyType.TOKEN, recovery = Recovery.RETRY)
    public static class ByToken extends UniShapes {}

    @Path("uni/argument")
    @RequestScoped
    @Idempotent(
            key = "#{id}",
            recovery = Recovery.RETRY,
            payload = {})
    public static class ByArgument extends UniShapes {}
}
