// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;

import io.idempotent.Idempotent;
import io.idempotent.Recovery;
import io.smallrye.mutiny.Uni;

@Path("receipts")
@ApplicationScoped
public class ReceiptResource {
    @Inject
    Mailer mailer;

    @POST
    @Path("{orderNo}")
    @Idempotent(name = "send-receipt", key = "#{orderNo}", recovery = Recovery.RETRY)
    public Uni<Response> send(@PathParam("orderNo") String orderNo) {
        return mailer.sendReceipt(orderNo).replaceWith(Response.accepted().build());
    }
}
