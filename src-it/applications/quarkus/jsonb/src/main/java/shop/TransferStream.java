// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;

import io.idempotent.OperationInProgressException;
import io.idempotent.StoreUnavailableException;
import io.smallrye.common.annotation.Blocking;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.reactive.messaging.Incoming;

@ApplicationScoped
public class TransferStream {
    private static final Jsonb JSON = JsonbBuilder.create();

    @Inject
    TransferDesk desk;

    @Incoming("transfers")
    @Blocking
    @Retry(
            retryOn = {OperationInProgressException.class, StoreUnavailableException.class},
            maxRetries = -1,
            maxDuration = 0,
            delay = 1000)
    public void receive(String text) {
        var transfer = JSON.fromJson(text, TransferDesk.Transfer.class);
        try {
            desk.book(transfer);
        } catch (Exception failure) {
            // An outage that began during the call looks like any failure. The next call reports it.
            desk.book(transfer);
        }
    }
}
