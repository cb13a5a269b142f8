// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.metrics;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;

import io.idempotent.Idempotent;

/** A job whose first run fails, and a call that can outlast its lease. */
@Path("stocktaking")
@ApplicationScoped
public class Stocktaking {
    static final String HANGS = "The count of a shelf hangs";

    private final CountDownLatch released = new CountDownLatch(1);
    private final AtomicBoolean isFirstRun = new AtomicBoolean(true);

    @POST
    @Path("job")
    @Transactional
    @Idempotent(name = "stocktaking", period = "1h")
    public void runJob() {
        if (isFirstRun.getAndSet(false)) {
            throw new IllegalStateException("The warehouse does not reply");
        }
    }

    @POST
    @Path("shelves/{shelf}")
    @Transactional
    @Idempotent(
            name = "count-shelf",
            key = "#{shelf}",
            lease = "5s",
            maximumHold = "5s",
            payload = {})
    public void countShelf(@PathParam("shelf") String shelf, @QueryParam("hangs") boolean hangs)
            throws InterruptedException {
        if (hangs) {
            System.getLogger("stocktaking").log(System.Logger.Level.INFO, HANGS);
            released.await();
        }
    }

    @POST
    @Path("release")
    public void release() {
        released.countDown();
    }
}
