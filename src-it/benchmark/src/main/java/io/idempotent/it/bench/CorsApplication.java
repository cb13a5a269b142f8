// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.UUID;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Application;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/** The application that {@link CorsPart} deploys: the README's endpoint behind a CORS filter. */
@ApplicationPath("api")
public class CorsApplication extends Application {
    static final String DATASOURCE = "java:app/jdbc/payments";
    static final String ORIGIN = "https://shop.example";

    /** The body of a response. */
    public record Receipt(String order, String number) {}

    /**
     * Inserts one row for each payment. The bean is application-scoped, because Payara would otherwise spend much of
     * each request on looking up the datasource.
     */
    @Path("payments")
    @ApplicationScoped
    public static class Payments {
        @Resource(lookup = DATASOURCE)
        DataSource database;

        @GET
        public String ready() {
            return "ready";
        }

        @POST
        @Path("{order}")
        @Produces("application/json")
        @Transactional
        @Idempotent(name = "pay", type = KeyType.HEADER)
        public Receipt pay(@PathParam("order") String order) throws SQLException {
            try (Connection connection = database.getConnection();
                    PreparedStatement insert = connection.prepareStatement("INSERT INTO ledger DEFAULT VALUES")) {
                insert.executeUpdate();
            }
            return new Receipt(order, UUID.randomUUID().toString());
        }
    }

    /** Allows one origin, and only adds headers. */
    @Provider
    public static class CorsFilter implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().add("Vary", "Origin");
            if (ORIGIN.equals(request.getHeaderString("Origin"))) {
                response.getHeaders().putSingle("Access-Control-Allow-Origin", ORIGIN);
            }
        }
    }
}
