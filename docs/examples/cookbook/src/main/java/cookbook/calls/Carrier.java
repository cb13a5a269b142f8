// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

import jakarta.enterprise.context.ApplicationScoped;

/** Stands in for the client of a parcel service, whose next response a test can lose. */
@ApplicationScoped
public class Carrier {
    private final List<String> references = new CopyOnWriteArrayList<>();
    private final AtomicBoolean losesNextResponse = new AtomicBoolean();

    public void loseNextResponse() {
        losesNextResponse.set(true);
    }

    public void orderPickup(String reference, String order) throws IOException {
        references.add(reference);
        if (losesNextResponse.getAndSet(false)) {
            throw new SocketTimeoutException("No response for " + order);
        }
    }

    /** Returns the reference of each pickup that was ordered. */
    public List<String> references() {
        return List.copyOf(references);
    }
}
