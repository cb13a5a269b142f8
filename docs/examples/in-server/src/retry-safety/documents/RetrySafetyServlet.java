// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package documents;

import java.io.IOException;
import java.util.UUID;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.client.Client;
import jakarta.ws.rs.client.ClientBuilder;
import jakarta.ws.rs.client.Entity;

import io.idempotent.testkit.Retries;

/**
 * Runs {@code assertSafe} inside the server. Only the copy of the WAR in {@code target/retry-safety} has this class.
 *
 * <p>The call can be a request, or a method of an injected bean. Create the key outside the lambda, so that each
 * delivery has the same one. The lambda must throw after an error status, as this {@code post} does.
 *
 * <p>To skip a table that is large, or that your timers change, pass a set such as {@code Set.of("audit_log")} as the
 * first argument of {@code assertSafe}.
 */
@WebServlet("/retry-safety")
public class RetrySafetyServlet extends HttpServlet {
    @Inject
    Documents documents;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("text/plain;charset=UTF-8");
        String key = UUID.randomUUID().toString();
        try (Client client = ClientBuilder.newClient()) {
            var call = client.target("http://127.0.0.1:" + request.getLocalPort() + request.getContextPath())
                    .path("api/documents")
                    .request()
                    .header("X-Api-Key", "secret-of-ann")
                    .header("Idempotency-Key", key);
            Retries.assertSafe(() -> call.post(Entity.text("Report"), String.class), () -> documents.count("Report"));
            response.getWriter().print("safe");
        } catch (Exception | AssertionError failure) {
            failure.printStackTrace(response.getWriter());
        }
    }
}
