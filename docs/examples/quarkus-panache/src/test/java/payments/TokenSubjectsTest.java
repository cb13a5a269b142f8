// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.UUID;

import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusMock;
import io.quarkus.test.junit.QuarkusTest;
import io.smallrye.jwt.build.Jwt;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** Sends one key and request with several signed tokens. Each run of the method returns a new id. */
@QuarkusTest
class TokenSubjectsTest {
    private final HttpClient client = HttpClient.newHttpClient();
    private final String key = UUID.randomUUID().toString();

    @TestHTTPResource("/customers")
    URI customers;

    @Test
    void keyBelongsToTheSubject() throws Exception {
        String first = registerAs("1", "ann");

        assertNotEquals(first, registerAs("2", "ann"));
        assertEquals(first, registerAs("1", "renamed"));
    }

    @Test
    void withoutTheSubject_aNamesakeIsRejected_andARenamedUserRunsAgain() throws Exception {
        // If the resolver names nobody, the library takes the principal's name, as it does without a resolver.
        TokenSubjects nobody = new TokenSubjects() {
            @Override
            public Optional<String> principal() {
                return Optional.empty();
            }
        };
        QuarkusMock.installMockForType(nobody, TokenSubjects.class);
        String first = registerAs("1", "ann");

        assertEquals(403, send("2", "ann").statusCode());
        assertNotEquals(first, registerAs("1", "renamed"));
    }

    private String registerAs(String subject, String name) throws Exception {
        HttpResponse<String> response = send(subject, name);
        assertEquals(200, response.statusCode());
        return response.body();
    }

    private HttpResponse<String> send(String subject, String name) throws Exception {
        String token = Jwt.subject(subject).preferredUserName(name).sign();
        HttpRequest request = HttpRequest.newBuilder(customers)
                .header("Authorization", "Bearer " + token)
                .header("Idempotency-Key", key)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"email\": \"ann@example.com\"}"))
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }
}
