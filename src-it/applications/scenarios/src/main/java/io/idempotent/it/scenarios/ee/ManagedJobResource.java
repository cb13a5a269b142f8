// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.ee;

import java.util.concurrent.ExecutorService;
import javax.naming.InitialContext;
import javax.naming.NamingException;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

import io.idempotent.it.scenarios.CheckedFailure;

/** Starts the job on the server's scheduler, which has a single thread on some servers, or within the request. */
@Path("managed-job/{key}")
@RequestScoped
public class ManagedJobResource {
    private static final String SCHEDULER = "java:comp/DefaultManagedScheduledExecutorService";

    @Inject
    ManagedJob job;

    /**
     * Begins the job on the scheduler.
     *
     * @param key of the job
     * @throws NamingException where there is no scheduler
     */
    @POST
    @Path("scheduled")
    @SuppressWarnings("BanJNDI") // the name is the platform's
    public void schedule(@PathParam("key") String key) throws NamingException {
        ((ExecutorService) new InitialContext().lookup(SCHEDULER)).execute(() -> run(key));
    }

    /**
     * Runs the job.
     *
     * @param key of the job
     */
    @POST
    @Path("here")
    public void run(@PathParam("key") String key) {
        try {
            job.run(key);
        } catch (CheckedFailure never) {
            throw new IllegalStateException(never);
        }
    }
}
