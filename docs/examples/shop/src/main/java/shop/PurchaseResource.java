// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.OnErrorStatus;

/** An endpoint whose record of a declined purchase must stay, although it responds with 500. */
@Path("purchases")
@RequestScoped
public class PurchaseResource {
    private static final BigDecimal LIMIT = BigDecimal.valueOf(1000);

    public record Purchase(String order, BigDecimal amount) {}

    @Inject
    Ledger ledger;

    @POST
    @Consumes("application/json")
    @Transactional
    @Idempotent(name = "purchase", type = KeyType.HEADER, onErrorStatus = OnErrorStatus.COMMIT)
    public Response purchase(Purchase purchase) {
        if (purchase.amount().compareTo(LIMIT) > 0) {
            ledger.add("declined-" + purchase.order(), purchase.amount());
            return Response.serverError().build();
        }
        ledger.add(purchase.order(), purchase.amount());
        return Response.noContent().build();
    }
}
