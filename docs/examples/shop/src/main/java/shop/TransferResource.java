// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;
import java.net.URI;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** The client chooses the key, and sends it in the header {@code Idempotency-Key}. */
@Path("transfers")
@RequestScoped
public class TransferResource {
    public record Transfer(
            @NotBlank String to, @NotNull @Positive BigDecimal amount) {}

    @Inject
    Ledger ledger;

    @POST
    @Consumes("application/json")
    @Produces("application/json")
    @Transactional
    @Idempotent(name = "transfer", type = KeyType.HEADER)
    public Response transfer(@NotNull @Valid Transfer transfer) {
        ledger.add(transfer.to(), transfer.amount());
        return Response.created(URI.create("transfers/" + transfer.to()))
                .entity(transfer)
                .build();
    }
}
