// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

import jakarta.inject.Inject;

import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.smallrye.jwt.build.Jwt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

@QuarkusTest
class StaleEditTest {
    private final HttpClient client = HttpClient.newHttpClient();

    @TestHTTPResource("/")
    URI application;

    @Inject
    MappedNoteResource.Notes notes;

    @ParameterizedTest
    @CsvSource({
        "mapped-notes/before, 409, 409, first",
        "mapped-notes/harmed, 204, 204, stale",
        "mapped-notes/in-service, 204, 409, first",
        "notes, 204, 409, first"
    })
    void staleEdit_winsOnlyIfItsVersionIsCopiedIntoAManagedEntity(
            String path, int retryStatus, int staleStatus, String storedText) throws Exception {
        long id = notes.create();

        assertEquals(204, editVersionZero(path, id, "first"));
        assertEquals(retryStatus, editVersionZero(path, id, "first"));
        assertEquals(staleStatus, editVersionZero(path, id, "stale"));
        assertEquals(storedText, notes.find(id).text);
    }

    private int editVersionZero(String path, long id, String text) throws Exception {
        String json = "{\"id\": %d, \"version\": 0, \"text\": \"%s\"}".formatted(id, text);
        HttpRequest request = HttpRequest.newBuilder(application.resolve("/" + path))
                .header("Authorization", "Bearer " + Jwt.subject("1").sign())
                .header("Idempotency-Key", text + "-" + id)
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(json))
                .build();
        return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }
}
