// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.locks;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import jakarta.enterprise.context.ApplicationScoped;

/** Stands in for the client of a slow remote system. A test can act while a call is running. */
@ApplicationScoped
public class Warehouse {
    private final AtomicReference<Runnable> duringNextCall = new AtomicReference<>(() -> {});
    private final List<String> received = new ArrayList<>();
    private long highestToken;

    public void duringNextCall(Runnable action) {
        duringNextCall.set(action);
    }

    public void send(String request) {
        duringNextCall.getAndSet(() -> {}).run();
        synchronized (this) {
            received.add(request);
        }
    }

    public void send(String request, long fencingToken) {
        duringNextCall.getAndSet(() -> {}).run();
        synchronized (this) {
            if (fencingToken < highestToken) {
                throw new IllegalStateException("A newer attempt has taken over");
            }
            highestToken = fencingToken;
            received.add(request);
        }
    }

    public synchronized List<String> received() {
        return List.copyOf(received);
    }
}
