// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook;

import java.io.IOException;
import java.net.ConnectException;
import java.util.concurrent.atomic.AtomicBoolean;

import jakarta.enterprise.context.ApplicationScoped;

/** Stands in for the client of a remote service, whose next call a test can fail. */
@ApplicationScoped
public class FraudCheck {
    private final AtomicBoolean failsNext = new AtomicBoolean();

    public void failOnce() {
        failsNext.set(true);
    }

    public void screen(String order) throws IOException {
        if (failsNext.getAndSet(false)) {
            throw new ConnectException("Cannot screen " + order);
        }
    }
}
