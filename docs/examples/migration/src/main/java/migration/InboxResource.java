// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

/** Stands for a listener without retries. An error status means that the listener would have got an exception. */
@Path("inbox")
@RequestScoped
@Produces("text/plain")
public class InboxResource {
    @Inject
    InboxHandler handler;

    @Inject
    Pause pause;

    @POST
    @Path("before")
    public void before(@QueryParam("id") String eventId) {
        handler.before(eventId);
    }

    @POST
    @Path("harmed")
    public void harmed(@QueryParam("id") String eventId) {
        handler.harmed(eventId);
    }

    @POST
    @Path("cured")
    public void cured(@QueryParam("id") String eventId) {
        handler.handle(eventId);
    }

    @POST
    @Path("pause")
    public void pauseHandlers() {
        pause.enable();
    }

    @GET
    @Path("pause")
    public int countPausedHandlers() {
        return pause.countWaiting();
    }
}
