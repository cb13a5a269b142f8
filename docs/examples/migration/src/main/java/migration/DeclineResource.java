// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.OnErrorStatus;
import io.idempotent.Recovery;

/**
 * Stores a declined purchase, and then reports an error.
 *
 * <p>With {@code @Transactional} and {@code @Idempotent}, the returned 500 rolls that write back, with or without a
 * key. The method {@link #cured} keeps the write with {@code onErrorStatus = COMMIT}. That attribute applies only to
 * returned responses; for an exception, see {@link PayoutResource}.
 */
@Path("decline")
@RequestScoped
@Produces("text/plain")
public class DeclineResource {
    @Inject
    OrderService orders;

    @Inject
    Journal journal;

    @POST
    @Path("before")
    public Response before(@QueryParam("order") String order) {
        journal.add(order, "declined");
        return Response.serverError().build();
    }

    @POST
    @Path("in-service")
    public Response inService(@QueryParam("order") String order) {
        orders.addEntry(order, "declined");
        return Response.serverError().build();
    }

    @POST
    @Path("harmed")
    @Transactional
    @Idempotent(name = "decline-harmed", type = KeyType.OPTIONAL_HEADER)
    public Response harmed(@QueryParam("order") String order) {
        return before(order);
    }

    @POST
    @Path("cured")
    @Transactional
    @Idempotent(name = "decline-cured", type = KeyType.OPTIONAL_HEADER, onErrorStatus = OnErrorStatus.COMMIT)
    public Response cured(@QueryParam("order") String order) {
        return before(order);
    }

    @POST
    @Path("without-transaction")
    @Idempotent(name = "decline-without-transaction", type = KeyType.OPTIONAL_HEADER, recovery = Recovery.RETRY)
    public Response withoutTransaction(@QueryParam("order") String order) {
        return before(order);
    }
}
