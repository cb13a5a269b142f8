// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;

import io.idempotent.AnonymousAccess;
import io.idempotent.IdempotencyException;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** Has plain {@code @Transactional} and {@code @Idempotent}, so the default rules decide what commits. */
@Path("defaults")
@ApplicationScoped
@Produces("text/plain")
public class DefaultsResource {
    private final CountDownLatch entered = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);

    @Inject
    Failures failures;

    @Inject
    Instance<Failures.Desk> desks;

    /** The desk that every runtime has. */
    @ApplicationScoped
    @Named("cdi")
    public static class CdiDesk implements Failures.Desk {
        @Inject
        Failures failures;

        @Override
        @Transactional
        @Idempotent(
                name = "defaults-cdi",
                key = "#{event}",
                payload = {})
        public void book(String ending, String event) throws Exception {
            failures.writeAndFail(ending, event, new Exception(ending));
        }
    }

    /** Returns the message of the exception that the caller gets. */
    @POST
    @Path("alone/{desk}/{ending}/{event}")
    public String alone(
            @PathParam("desk") String desk, @PathParam("ending") String ending, @PathParam("event") String event) {
        try {
            desks.select(NamedLiteral.of(desk)).get().book(ending, event);
            return "returned";
        } catch (IdempotencyException rejection) {
            return rejection.refusal().name();
        } catch (Exception failure) {
            return String.valueOf(failure.getMessage());
        }
    }

    @POST
    @Path("joined/{desk}/{ending}/{event}")
    @Transactional
    public String joined(
            @PathParam("desk") String desk, @PathParam("ending") String ending, @PathParam("event") String event) {
        return alone(desk, ending, event);
    }

    @POST
    @Path("request/{ending}/{event}")
    @Transactional
    @Idempotent(name = "defaults-request", type = KeyType.OPTIONAL_HEADER, anonymous = AnonymousAccess.ALLOW)
    public Response request(@PathParam("ending") String ending, @PathParam("event") String event) throws Exception {
        return failures.writeAndFail(ending, event, new Exception(ending));
    }

    /** Its duplicates would wait longer than their client. */
    @POST
    @Path("held")
    @Transactional
    @Idempotent(
            name = "defaults-held",
            type = KeyType.HEADER,
            anonymous = AnonymousAccess.ALLOW,
            lease = "PT2M",
            waitLimit = "PT2M")
    public String held() throws InterruptedException {
        entered.countDown();
        return String.valueOf(released.await(2, TimeUnit.MINUTES));
    }

    /** Waits for a call of {@link #held}, and returns the kind of the server's request threads. */
    @GET
    @Path("entered")
    public String entered() throws InterruptedException {
        if (!entered.await(2, TimeUnit.MINUTES)) {
            throw new IllegalStateException("No call has entered");
        }
        return Thread.currentThread().isVirtual() ? "virtual" : "platform";
    }

    @POST
    @Path("release")
    public void release() {
        released.countDown();
    }
}
