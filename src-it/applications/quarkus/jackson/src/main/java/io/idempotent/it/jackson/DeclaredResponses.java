// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.jackson;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import org.jboss.resteasy.reactive.ResponseHeader;
import org.jboss.resteasy.reactive.ResponseStatus;

/** Annotations give these methods their status, a header, and a role from the settings. */
@Path("declared")
@RequestScoped
@Transactional
@RolesAllowed("${scenarios.roles}")
public class DeclaredResponses {
    @POST
    @Path("plain/created")
    @ResponseStatus(201)
    @ResponseHeader(name = "X-Desk", value = "7")
    public Staff.Mapped plain(@HeaderParam("Idempotency-Key") String id) {
        return Staff.MAPPED;
    }

    @POST
    @Path("optional/created")
    @ResponseStatus(201)
    @ResponseHeader(name = "X-Desk", value = "7")
    @Idempotent(type = KeyType.OPTIONAL_HEADER)
    public Staff.Mapped optional(@HeaderParam("Idempotency-Key") String id) {
        return Staff.MAPPED;
    }

    @POST
    @Path("argument/created")
    @ResponseStatus(201)
    @ResponseHeader(name = "X-Desk", value = "7")
    @Idempotent(key = "#{id}")
    public Staff.Mapped argument(@HeaderParam("Idempotency-Key") String id) {
        return Staff.MAPPED;
    }
}
