// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.nio.charset.StandardCharsets;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.OperationInProgressException;
import io.idempotent.StoreUnavailableException;
import io.smallrye.common.annotation.Blocking;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Books one message at a time. The connector turns a message into a dead letter if this class throws. */
@ApplicationScoped
public class TransferStream {
    @Inject
    TransferDesk desk;

    @Incoming("transfers")
    @Blocking
    @Retry(
            retryOn = {OperationInProgressException.class, StoreUnavailableException.class},
            maxRetries = -1,
            maxDuration = 0,
            delay = 1000)
    public void receive(byte[] body) {
        Transfer transfer = Transfer.parse(new String(body, StandardCharsets.UTF_8));
        try {
            desk.book(transfer);
        } catch (Exception failure) {
            // An outage that began during the call looks like any failure. The next call reports it.
            desk.book(transfer);
        }
    }
}
