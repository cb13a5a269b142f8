// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus.logins;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;
import io.idempotent.it.scenarios.logins.InvoiceResource;
import io.idempotent.it.scenarios.logins.OrderResource;
import io.idempotent.it.scenarios.logins.Orders;
import io.idempotent.jaxrs.TokenResource;
import io.quarkus.runtime.BlockingOperationControl;
import io.quarkus.security.identity.CurrentIdentityAssociation;
import io.smallrye.common.annotation.NonBlocking;
import io.smallrye.mutiny.Uni;

/** Its methods run on an event loop, which must not wait for the authentication. They fail on any other thread. */
@Path("loop")
@Produces("text/plain")
@ApplicationScoped
public class EventLoopResource {
    @Inject
    CurrentIdentityAssociation identity;

    @Inject
    InvoiceResource.Addressee addressee;

    @POST
    @Path("header")
    @Idempotent(name = "loop-header", type = KeyType.HEADER, recovery = Recovery.RETRY)
    public Uni<String> header(String cart) {
        return order();
    }

    @POST
    @Path("token")
    @Idempotent(name = "loop-token", type = KeyType.TOKEN, recovery = Recovery.RETRY)
    public Uni<String> token(String cart) {
        return order();
    }

    @POST
    @Path("bean")
    @Idempotent(
            name = "loop-principal",
            key = "#{key}",
            includePrincipal = true,
            recovery = Recovery.RETRY,
            payload = {})
    public Uni<String> includingPrincipal(@HeaderParam(OrderResource.KEY) String key, String cart) {
        return order();
    }

    @POST
    @Path("webhook")
    @Idempotent(
            name = "loop-webhook",
            key = "#{id}",
            recovery = Recovery.RETRY,
            payload = {})
    public Uni<String> receive(@HeaderParam(OrderResource.KEY) String id, String event) {
        return order();
    }

    @POST
    @Path("personal")
    @InvoiceResource.Addressed
    @Idempotent(name = "loop-invoice", key = "#{id}", recovery = Recovery.RETRY)
    public Uni<Response> personal(@HeaderParam(OrderResource.KEY) String id) {
        Uni<String> order = order();
        return identity.getDeferredIdentity()
                .invoke(user -> addressee.set(user.getPrincipal().getName()))
                .chain(() -> order)
                .map(text -> Response.ok(text).build());
    }

    private static Uni<String> order() {
        if (BlockingOperationControl.isBlockingAllowed()) {
            throw new IllegalStateException("The method has left its event loop");
        }
        return Uni.createFrom().item(Orders.create());
    }

    /** The token endpoint as it runs in an {@code Application} with {@code @NonBlocking}. */
    @Path("loop/idempotent/token")
    @ApplicationScoped
    public static class Tokens extends TokenResource {
        @POST
        @NonBlocking
        @Override
        public Response mint(
                @QueryParam("operation") String operation,
                @Context SecurityContext security,
                @Context HttpHeaders headers) {
            return super.mint(operation, security, headers);
        }
    }
}
