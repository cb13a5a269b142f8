// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.logins;

import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ServiceUnavailableException;

import io.idempotent.Idempotent;

/** Places orders under keys that belong to the caller. */
@ApplicationScoped
public class Orders {
    private static final AtomicBoolean IS_PAUSED = new AtomicBoolean();

    /** Makes all later orders of this node fail with 503. */
    static void pause() {
        IS_PAUSED.set(true);
    }

    /** Returns another text each time, so that two equal responses prove a replay. */
    public static String create() {
        if (IS_PAUSED.get()) {
            throw new ServiceUnavailableException();
        }
        return "order " + UUID.randomUUID();
    }

    @Transactional
    @Idempotent(name = "place", key = "#{key}", includePrincipal = true)
    public String place(String key, String cart) {
        return create();
    }
}
