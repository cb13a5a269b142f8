// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.logins;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;

import io.idempotent.it.scenarios.logins.OrderResource;

/**
 * A user or a guest who sends requests. All clients send the same body.
 *
 * @param application the base URI of the deployment
 * @param credentials gives the headers for each request
 */
record Client(URI application, Supplier<Map<String, String>> credentials) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** A response. Only a resource method that is itself idempotent marks its replays. */
    record Reply(int status, String body, boolean isMarkedAsReplay) {}

    static Client guest(URI application) {
        return new Client(application, Map::of);
    }

    Reply get(String path) {
        return send(request(path).GET());
    }

    Reply post(String path, String key) {
        return send(request(path)
                .header(OrderResource.KEY, '"' + key + '"')
                .header("Content-Type", "text/plain")
                .POST(HttpRequest.BodyPublishers.ofString("one book")));
    }

    String fetchToken(String path) {
        Reply reply = send(request(path).POST(HttpRequest.BodyPublishers.noBody()));
        if (reply.status() != 201) {
            throw new AssertionError("No token was issued: " + reply);
        }
        return reply.body().replaceFirst("(?s).*\"token\"\\s*:\\s*\"([^\"]*)\".*", "$1");
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(application.resolve("api/" + path)).timeout(Duration.ofMinutes(1));
        credentials.get().forEach(request::header);
        return request;
    }

    private static Reply send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return new Reply(
                    response.statusCode(),
                    response.body(),
                    response.headers().firstValue("Idempotent-Replayed").isPresent());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while a request runs", stopped);
        }
    }
}
