// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios;

import java.util.concurrent.locks.LockSupport;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** Starts calls that run until the test adds their key to the table {@code jobs.gate}. */
@Path("shutdown")
@ApplicationScoped
public class ShutdownResource {
    @Inject
    Database database;

    @Inject
    Event<Start> starts;

    /**
     * Asks for a job and a message.
     *
     * @param key their key
     */
    public record Start(String key) {}

    /** Starts a job and a consumer. */
    @POST
    @Path("background/{key}")
    public void background(@PathParam("key") String key) {
        starts.fire(new Start(key));
    }

    /** Holds a request. */
    @POST
    @Path("request/{key}")
    @Transactional
    @Idempotent(name = "held-request", type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW)
    public String request(@PathParam("key") String key) {
        hold(key);
        return "done";
    }

    /** Holds a message. */
    @Transactional(Transactional.TxType.REQUIRES_NEW)
    @Idempotent(name = "held-message", key = "#{key}")
    public void consume(String key) {
        hold("message-" + key);
    }

    /** Waits for the gate, and then throws if the key asks for it. */
    public void hold(String key) {
        while (database.count("SELECT COUNT(*) FROM jobs.gate WHERE name = ?", key) == 0) {
            LockSupport.parkNanos(100_000_000);
        }
        if (key.endsWith("fails")) {
            throw new IllegalStateException("The call fails as planned");
        }
    }
}
