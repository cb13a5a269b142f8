// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.lending;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Application;

import io.idempotent.Durability;
import io.idempotent.IdempotencyDatasource;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.spi.Monitoring;

/**
 * An application with two databases. The annotations have the datasources' names on Quarkus, and other servers override
 * them with JNDI names.
 */
@ApplicationPath("api")
public class Lending extends Application {
    private static final Map<String, CompletableFuture<Boolean>> GATES = new ConcurrentHashMap<>();
    private static final Set<String> WAITING = ConcurrentHashMap.newKeySet();

    @SuppressWarnings("BanJNDI") // The names are the test's.
    private static Connection connect(String database) throws SQLException, NamingException {
        String prefix = System.getenv("JNDI_PREFIX");
        DataSource source = prefix == null
                ? CDI.current()
                        .select(DataSource.class, NamedLiteral.of(database))
                        .get()
                : InitialContext.doLookup(prefix + database);
        return source.getConnection();
    }

    /** Inserts an entry, and returns a result that differs for each run. An id that starts with "gated" then waits for its gate. */
    public static String write(String database, String id) {
        try (Connection connection = connect(database);
                PreparedStatement insert = connection.prepareStatement("INSERT INTO entry VALUES (?)")) {
            insert.setString(1, id);
            insert.executeUpdate();
        } catch (SQLException | NamingException failure) {
            throw new IllegalStateException(failure);
        }
        if (id.startsWith("gated")) {
            WAITING.add(id);
            gate(id).join();
        }
        return UUID.randomUUID().toString();
    }

    private static CompletableFuture<Boolean> gate(String id) {
        return GATES.computeIfAbsent(id, first -> new CompletableFuture<>());
    }

    private static long countBooks() {
        try (Connection connection = connect("books");
                PreparedStatement query = connection.prepareStatement("SELECT COUNT(*) FROM entry");
                ResultSet count = query.executeQuery()) {
            count.next();
            return count.getLong(1);
        } catch (SQLException | NamingException failure) {
            throw new IllegalStateException(failure);
        }
    }

    @Path("books")
    @Produces("text/plain")
    @ApplicationScoped
    @IdempotencyDatasource("books")
    public static class Books {
        @Inject
        Renewals renewals;

        @POST
        @Transactional
        @Idempotent(name = "shelve", type = KeyType.OPTIONAL_HEADER)
        public String shelve(String id) {
            return write("books", id);
        }

        /** Writes to both databases, each in the transaction of its own idempotent call. */
        @POST
        @Path("nested")
        @Transactional
        @Idempotent(name = "shelve-and-renew", type = KeyType.HEADER)
        public String shelveAndRenew(String id) {
            write("books", id);
            return renewals.renew(id);
        }
    }

    @IdempotencyDatasource("loans")
    public abstract static class InLoans {}

    @Path("loans")
    @Produces("text/plain")
    @ApplicationScoped
    public static class Loans extends InLoans {
        @Inject
        Catalog catalog;

        @Inject
        Renewals renewals;

        /** Follows the manual's recipe for an endpoint that reads one database and writes the other. */
        @POST
        @Transactional
        @Idempotent(name = "lend", type = KeyType.OPTIONAL_HEADER)
        public String lend(String id) {
            return catalog.size() + " " + write("loans", id) + " " + catalog.size();
        }

        @POST
        @Path("spanning")
        @Transactional
        @Idempotent(name = "spanning", type = KeyType.OPTIONAL_HEADER)
        public String spanning(String id) {
            return countBooks() + " " + write("loans", id);
        }

        @POST
        @Path("library-last")
        @Transactional
        @Idempotent(name = "library-last", type = KeyType.HEADER)
        public String libraryLast(String id) {
            return write("books", id);
        }

        @POST
        @Path("library-first")
        public String libraryFirst(String id) {
            return renewals.libraryFirst(id);
        }
    }

    @ApplicationScoped
    public static class Renewals extends InLoans {
        @Transactional(TxType.REQUIRES_NEW)
        @Idempotent(name = "renew", key = "#{id}")
        public String renew(String id) {
            return write("loans", id);
        }

        @Transactional
        @Idempotent(name = "library-first", key = "#{id}", durability = Durability.CLAIMED)
        public String libraryFirst(String id) {
            return write("books", id);
        }
    }

    @ApplicationScoped
    public static class Catalog {
        @Transactional(TxType.NOT_SUPPORTED)
        public long size() {
            return countBooks();
        }
    }

    @Path("gates")
    @Produces("text/plain")
    @ApplicationScoped
    public static class Gates {
        @GET
        @Path("{id}")
        public String isReached(@PathParam("id") String id) {
            return String.valueOf(WAITING.contains(id));
        }

        @PUT
        @Path("{id}")
        public void open(@PathParam("id") String id) {
            gate(id).complete(true);
        }
    }

    @Path("stores")
    @Produces("text/plain")
    @ApplicationScoped
    public static class Stores {
        @Inject
        Monitoring monitoring;

        @GET
        public String states() {
            return monitoring.stores().toString();
        }
    }
}
