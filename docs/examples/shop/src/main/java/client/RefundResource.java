// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package client;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.client.Client;
import jakarta.ws.rs.client.ClientBuilder;
import jakarta.ws.rs.core.Response;

import io.idempotent.jaxrs.OutgoingKey;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import shop.TransferResource.Transfer;

/** Pays a refund through the bank, with each of the three clients. The refund's id makes the key. */
@Path("refunds/{refundId}")
@RequestScoped
@Consumes("application/json")
public class RefundResource {
    // The Rest Clients are looked up on demand, because the tests without a server have none.
    @Inject
    @RestClient
    Instance<Bank> banks;

    @Inject
    @RestClient
    Instance<BankWithoutKey> banksWithoutKey;

    @Inject
    @ConfigProperty(name = "bank/mp-rest/url")
    String bankUrl;

    @POST
    @Path("loop")
    public Response withLoop(@PathParam("refundId") String refundId, Transfer transfer)
            throws InterruptedException, TimeoutException {
        try (Client client =
                ClientBuilder.newBuilder().readTimeout(30, TimeUnit.SECONDS).build()) {
            RetryingClient bank = new RetryingClient(client.target(bankUrl).path("transfers"));
            return Response.status(bank.transfer("refund-" + refundId, transfer))
                    .build();
        }
    }

    @POST
    @Path("parameter")
    public void withParameter(@PathParam("refundId") String refundId, Transfer transfer) {
        banks.get().transfer("refund-" + refundId, transfer);
    }

    @POST
    @Path("filter")
    public void withFilter(@PathParam("refundId") String refundId, Transfer transfer) throws Exception {
        BankWithoutKey bank = banksWithoutKey.get();
        OutgoingKey.of("refund-" + refundId).during(() -> bank.transfer(transfer));
    }
}
