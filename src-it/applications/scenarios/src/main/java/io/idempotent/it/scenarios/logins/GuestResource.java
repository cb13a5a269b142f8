// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.logins;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** Gets the requests whose credentials identify no user. */
@Path("guests")
@Produces("text/plain")
@ApplicationScoped
public class GuestResource {
    @POST
    @Path("webhook/header")
    @Transactional
    @Idempotent(name = "webhook-header", type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW)
    public String receive(String event) {
        return Orders.create();
    }

    @POST
    @Path("webhook/argument")
    @Transactional
    @Idempotent(
            name = "webhook-argument",
            key = "#{id}",
            anonymous = AnonymousAccess.ALLOW,
            payload = {})
    public String receiveById(@HeaderParam(OrderResource.KEY) String id, String event) {
        return Orders.create();
    }

    @POST
    @Path("rejected")
    @Transactional
    @Idempotent(name = "users-only", type = KeyType.HEADER, anonymous = AnonymousAccess.REJECT)
    public String serveUsersOnly(String cart) {
        return Orders.create();
    }
}
