// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.jobs;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

/** Shows how the timer's calls ended on this node. */
@Path("runs")
@RequestScoped
@Produces("text/plain")
public class RunResource {
    @Inject
    Runs runs;

    /**
     * Counts runs.
     *
     * @return their number
     */
    @GET
    @Path("done")
    public String done() {
        return String.valueOf(runs.done());
    }

    /**
     * Counts rejections.
     *
     * @return their number
     */
    @GET
    @Path("refused")
    public String refused() {
        return String.valueOf(runs.refused());
    }

    /**
     * The ticks that ran here.
     *
     * @return what tells their keys apart
     */
    @GET
    @Path("ticks")
    public String ticks() {
        return String.join(" ", runs.ticks());
    }

    /**
     * Counts the ticks that another node ran.
     *
     * @return their number
     */
    @GET
    @Path("skipped")
    public String skipped() {
        return String.valueOf(runs.skipped());
    }
}
