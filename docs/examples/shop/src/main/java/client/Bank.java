// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package client;

import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import shop.TransferResource.Transfer;

/** The key is a parameter, so every retry sends it. */
@RegisterRestClient(configKey = "bank")
@Path("transfers")
public interface Bank {
    @POST
    @Retry(delay = 1000)
    Transfer transfer(@HeaderParam("Idempotency-Key") String key, Transfer transfer);
}
