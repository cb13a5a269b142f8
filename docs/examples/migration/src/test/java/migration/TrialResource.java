// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

import io.idempotent.testkit.Retries;

/** Runs {@code assertSafe} inside the server, as Arquillian would. Only the tests' copy of the WAR has this class. */
@Path("trial")
@RequestScoped
public class TrialResource {
    @Inject
    Journal journal;

    @POST
    @Produces("text/plain")
    public String run(@QueryParam("order") String order, @QueryParam("entry") String entry, String endpoint)
            throws Exception {
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        HttpRequest request = HttpRequest.newBuilder(URI.create(endpoint))
                .header("Idempotency-Key", order)
                .header("X-Api-Key", "secret-of-ann")
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            Retries.assertSafe(
                    () -> client.send(request, HttpResponse.BodyHandlers.discarding()),
                    () -> journal.read(order).stream()
                            .filter(text -> text.startsWith(entry))
                            .count());
            return "passes";
        } catch (AssertionError finding) {
            return finding.getMessage();
        }
    }
}
