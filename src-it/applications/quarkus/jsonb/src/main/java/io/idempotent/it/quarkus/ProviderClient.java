// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import java.util.concurrent.CompletionStage;

import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

import io.idempotent.jaxrs.OutgoingKeyFilter;
import io.smallrye.mutiny.Uni;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.rest.client.annotation.RegisterProvider;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/** A Rest Client with automatic retries, once for each kind of result. */
@RegisterRestClient(configKey = "provider")
@RegisterProvider(OutgoingKeyFilter.class)
@Path("clients/provider/{charge}")
public interface ProviderClient {
    @POST
    @Retry(delay = 10, jitter = 0)
    String blocking(@PathParam("charge") String charge);

    @POST
    @Retry(delay = 10, jitter = 0)
    Uni<String> uni(@PathParam("charge") String charge);

    @POST
    @Retry(delay = 10, jitter = 0)
    CompletionStage<String> stage(@PathParam("charge") String charge);

    @POST
    @Retry(delay = 10, jitter = 0)
    CompletionStage<String> parameter(@PathParam("charge") String charge, @HeaderParam("Idempotency-Key") String key);
}
