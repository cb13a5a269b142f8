// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.kit;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.UUID;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.UriInfo;

import io.idempotent.it.scenarios.Database;
import io.idempotent.testkit.Retries;
import org.junit.jupiter.api.function.Executable;

/** Runs the assertion inside the server, as an Arquillian test would, and returns its verdict. */
@Path("trials")
@RequestScoped
@Produces("text/plain")
public class TrialResource {
    @Inject
    Database database;

    @Inject
    Books books;

    @Inject
    SalesResource sales;

    @Inject
    SalesEjb ejb;

    @GET
    public String createTables() {
        database.create("sale", "id VARCHAR(40) PRIMARY KEY, sold INT");
        database.create("invoice", "id VARCHAR(40)");
        return "ready";
    }

    @GET
    @Path("{entry}/{program}")
    public String run(
            @PathParam("entry") Entry entry,
            @PathParam("program") Program program,
            @QueryParam("key") String key,
            @Context UriInfo uri)
            throws Exception {
        String id = UUID.randomUUID().toString();
        books.open(id);
        URI endpoint = uri.getBaseUriBuilder()
                .path("sales/" + entry)
                .queryParam("program", program)
                .queryParam("id", id)
                .build();
        Executable call = switch (entry) {
            case JAVA -> () -> sales.sell(program, id);
            case EJB -> () -> ejb.sell(program, id);
            default -> () -> post(endpoint, key);
        };
        try {
            Retries.assertSafe(
                    call,
                    () -> database.count("SELECT sold FROM sale WHERE id = ?", id),
                    () -> database.count("SELECT COUNT(*) FROM invoice WHERE id = ?", id));
            return "safe";
        } catch (AssertionError finding) {
            return finding + " Cause: " + finding.getCause();
        }
    }

    /** Ignores the status, so the kit must find out by itself what has happened. */
    private static void post(URI endpoint, String key) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(endpoint)
                .version(HttpClient.Version.HTTP_1_1)
                .header("Idempotency-Key", key)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.discarding());
    }
}
