// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.logins;

import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/** Places orders under keys that belong to the caller. */
@ApplicationScoped
public class Orders {
    /** Returns another text each time, so that two equal responses prove a replay. */
    public static String create() {
        return "order " + UUID.randomUUID();
    }

    @Transactional
    @Idempotent(
            name = "place",
            key = "#{key}",
            includePrincipal = true,
            payload = {})
    public String place(String key, String cart) {
        return create();
    }

    /** All users reach the same record here. */
    @Transactional
    @Idempotent(name = "invoice", key = "#{id}")
    public String invoice(String id) {
        return create();
    }
}
