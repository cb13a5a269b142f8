// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.util.Optional;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;

/** Starts the export by hand. In your application, only operators should reach this resource. */
@Path("exports")
@RequestScoped
public class ExportResource {
    @Inject
    Exports exports;

    @POST
    @Produces("text/plain")
    public Response start() {
        Optional<String> id = exports.run();
        if (id.isEmpty()) {
            return Response.status(409).entity("An export is running").build();
        }
        return Response.ok(id.get()).build();
    }
}
