// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package client;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.client.Entity;
import jakarta.ws.rs.client.WebTarget;
import jakarta.ws.rs.core.Response;

import shop.TransferResource.Transfer;

/**
 * Sends a transfer with a plain JAX-RS client, and retries it with the same key.
 *
 * <p>It retries after a broken connection, a 5xx, a 408, and any response with {@code Retry-After}, unless that
 * response is a replay. An error does not always mean that nothing was paid, so keep the key until you know the
 * outcome.
 */
public class RetryingClient {
    private static final int MAX_TRIES = 5;

    private final WebTarget transfers;

    public RetryingClient(WebTarget transfers) {
        this.transfers = transfers;
    }

    /** Returns the status of the first response that a retry cannot change. */
    public int transfer(String key, Transfer transfer) throws InterruptedException, TimeoutException {
        var request = transfers.request().header("Idempotency-Key", key);
        for (int tries = 1; tries <= MAX_TRIES; tries++) {
            long pause = tries;
            try (Response response = request.post(Entity.json(transfer))) {
                if (!needsRetry(response)) {
                    return response.getStatus();
                }
                pause = retryAfter(response).orElse(pause);
            } catch (ProcessingException noResponse) {
                // The transfer may have been booked. The retry finds that out.
            }
            TimeUnit.SECONDS.sleep(pause);
        }
        throw new TimeoutException("The outcome is unknown. Retry later with the same key.");
    }

    private static boolean needsRetry(Response response) {
        boolean isReplay = response.getHeaderString("Idempotent-Replayed") != null;
        boolean isTemporary = response.getStatus() >= 500 || response.getStatus() == 408;
        return !isReplay && (isTemporary || response.getHeaderString("Retry-After") != null);
    }

    /** Returns the seconds of {@code Retry-After}. A gateway may send a date instead, which is ignored. */
    private static Optional<Long> retryAfter(Response response) {
        return Optional.ofNullable(response.getHeaderString("Retry-After"))
                .filter(value -> value.matches("\\d+"))
                .map(Long::valueOf);
    }
}
