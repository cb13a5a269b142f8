// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;
import java.util.UUID;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

import io.idempotent.CallResult;
import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.WhenInProgress;

/**
 * Reports a duplicate in the body. Only the receipt's number is stored, and each request builds its own response.
 *
 * <p>Use this only if the client cannot read the header {@code Idempotent-Replayed}, which these responses lack. A
 * response filter cannot reliably add the field, because the library may put the first response back. If an existing
 * endpoint replaces its annotation with this builder, its keys change, so a retry of an earlier request runs again.
 *
 * <p>To give a retry the resource's current state, let the lambda return only the id, and load the resource after the
 * call.
 */
@Path("donations")
@RequestScoped
@Consumes("application/json")
@Produces("application/json")
public class DonationResource {
    public record Donation(String to, BigDecimal amount) {}

    public record Receipt(String number, boolean duplicate) {}

    @Inject
    Ledger ledger;

    @Inject
    Idempotency idempotency;

    @POST
    public Receipt donate(@HeaderParam("Idempotency-Key") String key, Donation donation) throws Exception {
        IdempotentOperation<String> donating = idempotency
                .operation("donate", String.class)
                .includePrincipal()
                .whenInProgress(WhenInProgress.WAIT)
                .build();
        CallResult<String> result = donating.key(key).payload(donation).callWithStatus(() -> book(donation));
        return new Receipt(result.value(), result.status() == CallResult.Status.REPLAYED);
    }

    private String book(Donation donation) {
        ledger.add(donation.to(), donation.amount());
        return UUID.randomUUID().toString();
    }
}
