// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

import java.net.URI;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;

/** Leaves each {@link Rollback.History} behind. Every request fails. */
@Path("history")
@ApplicationScoped
@Produces("text/plain")
public class HistoryResource {
    @Inject
    Rollbacks rollbacks;

    @Inject
    UserTransaction transaction;

    @POST
    @Path("THREW_WITH_ENTITY")
    @Transactional
    public void throwWithEntity() {
        throw new WebApplicationException(Rollbacks.withEntity(409));
    }

    @POST
    @Path("THREW_WITHOUT_ENTITY")
    @Transactional
    public void throwWithoutEntity() {
        throw new WebApplicationException(410);
    }

    @POST
    @Path("THREW_REDIRECT")
    @Transactional
    public void throwRedirect() {
        throw new WebApplicationException(Response.seeOther(URI.create("done")).build());
    }

    @POST
    @Path("FAILED_COMMIT")
    @Transactional
    public Response failCommit() throws Exception {
        return rollbacks.failCommit();
    }

    /** No API reports a timeout, so this polls for it. The commit then throws. */
    @POST
    @Path("TIMED_OUT")
    public void timeOut() throws Exception {
        transaction.setTransactionTimeout(1);
        try {
            transaction.begin();
        } finally {
            transaction.setTransactionTimeout(0);
        }
        while (transaction.getStatus() == Status.STATUS_ACTIVE) {
            TimeUnit.MILLISECONDS.sleep(50);
        }
        transaction.commit();
    }
}
