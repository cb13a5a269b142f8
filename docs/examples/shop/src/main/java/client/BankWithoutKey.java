// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package client;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import io.idempotent.jaxrs.OutgoingKeyFilter;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.rest.client.annotation.RegisterProvider;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import shop.TransferResource.Transfer;

/**
 * An interface without a parameter for the key. The filter adds the current {@code OutgoingKey}.
 *
 * <p>Wrap each call, together with its retries, in {@code OutgoingKey.during}, as {@link RefundResource#withFilter}
 * does.
 */
@RegisterRestClient(configKey = "bank")
@RegisterProvider(OutgoingKeyFilter.class)
@Path("transfers")
public interface BankWithoutKey {
    @POST
    @Retry(delay = 1000)
    Transfer transfer(Transfer transfer);
}
