// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;

import io.idempotent.*;
import jakarta.enterprise.context.*;
import jakarta.inject.*;
import jakarta.transaction.*;
import jakarta.ws.rs.*;
import jakarta.ws.rs.core.Response;

/**
 * Responds with 404 to a refund that arrives before its payment. Under a key expression, that status releases the key,
 * so that a redelivery runs. {@code anonymous = ALLOW} counts all requests without a login as those of one sender.
 */
@Path("refunds")
@RequestScoped
public class RefundResource {
    public record Refund(String id, String orderNo, BigDecimal amount) {}

    @Inject
    Ledger ledger;

    @POST
    @Consumes("application/json")
    @Transactional
    @Idempotent(name = "book-refund", key = {"#{refund.orderNo}", "#{refund.id}"}, payload = "#{refund.amount}",
            anonymous = AnonymousAccess.ALLOW, retention = "3650d")
    public Response receive(Refund refund) {
        if (ledger.rows(refund.orderNo()) == 0) {
            return Response.status(404).build();
        }
        ledger.add(refund.orderNo(), refund.amount().negate());
        return Response.noContent().build();
    }
}
