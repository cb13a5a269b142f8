// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.forms;

import java.net.URI;
import java.sql.SQLException;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.OnErrorStatus;
import io.idempotent.jaxrs.RepeatableProvider;

/** Stands for the other endpoints of an application: it takes any body, and responds as the request asks. */
@Path("any")
@RequestScoped
public class AnyResource {
    @Resource(lookup = "java:comp/DefaultDataSource")
    DataSource database;

    @POST
    @Transactional
    @Idempotent(name = "any", type = KeyType.HEADER, onErrorStatus = OnErrorStatus.COMMIT)
    public Response book(@QueryParam("status") @DefaultValue("201") int status) throws SQLException {
        try (var connection = database.getConnection();
                var insert = connection.prepareStatement(
                        "INSERT INTO booking (id, orderno) VALUES (-txid_current(), 'any')")) {
            insert.executeUpdate();
        }
        return Response.status(status).location(URI.create("ledger/any")).build();
    }

    /** Rejects a request before the library sees it, as an expired login or a gateway does. */
    @Provider
    @RepeatableProvider
    public static class Gateway implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            String status = request.getHeaderString("X-Reject");
            if (status != null) {
                request.abortWith(Response.status(Integer.parseInt(status)).build());
            }
        }
    }
}
