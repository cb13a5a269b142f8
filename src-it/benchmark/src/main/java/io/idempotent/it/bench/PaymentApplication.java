// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.UUID;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Application;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** The application that the benchmark deploys: the README's endpoint, also with a token and without a key. */
@ApplicationPath("api")
public class PaymentApplication extends Application {
    /** The body of a response. */
    public record Receipt(String order, String number) {}

    /**
     * Inserts one row for each payment. The bean is application-scoped, because Payara would otherwise spend much of
     * each request on looking up the datasource.
     */
    @Path("payments")
    @ApplicationScoped
    public static class Payments {
        private DataSource database;

        @Inject
        @SuppressWarnings("BanJNDI") // The name comes from the WAR's own settings.
        void connect(@ConfigProperty(name = "idempotent.datasource") String name) throws NamingException {
            database = InitialContext.doLookup(name);
        }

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
            return book(order);
        }

        @POST
        @Path("{order}/token")
        @Produces("application/json")
        @Transactional
        @Idempotent(name = "pay-by-form", type = KeyType.TOKEN)
        public Receipt payWithToken(@PathParam("order") String order) throws SQLException {
            return book(order);
        }

        @POST
        @Path("{order}/plain")
        @Produces("application/json")
        @Transactional
        public Receipt payWithoutKey(@PathParam("order") String order) throws SQLException {
            return book(order);
        }

        private Receipt book(String order) throws SQLException {
            try (Connection connection = database.getConnection();
                    PreparedStatement insert = connection.prepareStatement("INSERT INTO ledger DEFAULT VALUES")) {
                insert.executeUpdate();
            }
            return new Receipt(order, UUID.randomUUID().toString());
        }
    }
}
