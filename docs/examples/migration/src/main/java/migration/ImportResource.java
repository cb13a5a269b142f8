// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import java.util.Properties;

import jakarta.batch.runtime.BatchRuntime;
import jakarta.enterprise.context.RequestScoped;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

/** Starts the batch job, and reports its status. */
@Path("imports")
@RequestScoped
@Produces("text/plain")
public class ImportResource {
    @POST
    public long start(
            @QueryParam("id") String file,
            @QueryParam("variant") String variant,
            @QueryParam("badLine") String badLine) {
        var parameters = new Properties();
        parameters.setProperty("file", file);
        parameters.setProperty("variant", variant);
        parameters.setProperty("badLine", badLine);
        return BatchRuntime.getJobOperator().start("import", parameters);
    }

    @GET
    public String readStatus(@QueryParam("execution") long execution) {
        return BatchRuntime.getJobOperator()
                .getJobExecution(execution)
                .getBatchStatus()
                .name();
    }
}
