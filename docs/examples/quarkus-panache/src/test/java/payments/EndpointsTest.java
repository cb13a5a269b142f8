// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Optional;

import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.testkit.Retries;
import io.idempotent.testkit.TestRecords;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

@QuarkusTest
class EndpointsTest {
    private final HttpClient client = HttpClient.newHttpClient();

    @TestHTTPResource("/")
    URI application;

    @Inject
    Mailer mailer;

    @BeforeEach
    void forgetKeys() {
        TestRecords.forgetAll();
    }

    @BeforeEach
    @Transactional
    void deleteCustomers() {
        Customer.deleteAll();
    }

    @Test
    void registration_isSafeToRetry() throws Exception {
        Retries.assertSafe(
                () -> assertEquals(
                        200, register("key-1", "ann@example.com", "first").statusCode()),
                () -> Customer.count());
    }

    @Test
    void registration_isReplayed_evenWithAnotherPassword() throws Exception {
        HttpResponse<String> first = register("key-1", "ann@example.com", "first");
        HttpResponse<String> retry = register("key-1", "ann@example.com", "second");

        assertEquals(200, first.statusCode());
        assertEquals(first.body(), retry.body());
        assertEquals(1, Customer.count());
    }

    @Test
    void anotherRegistration_needsItsOwnKey() throws Exception {
        register("key-1", "ann@example.com", "first");

        assertEquals(422, register("key-1", "bob@example.com", "first").statusCode());
        assertEquals(200, register("key-2", "bob@example.com", "first").statusCode());
        assertEquals(2, Customer.count());
    }

    @Test
    void receipt_isSentOnceForEachOrder() throws Exception {
        sendReceipt("SO-7");
        HttpResponse<String> retry = sendReceipt("SO-7");
        sendReceipt("SO-8");

        assertEquals(202, retry.statusCode());
        assertEquals(Optional.of("true"), retry.headers().firstValue("Idempotent-Replayed"));
        assertEquals(1, mailer.receipts("SO-7"));
        assertEquals(1, mailer.receipts("SO-8"));
    }

    @Test
    void failedUni_letsTheRetryRun() throws Exception {
        mailer.rejectNext();

        assertEquals(500, sendReceipt("SO-9").statusCode());
        assertEquals(202, sendReceipt("SO-9").statusCode());
        assertEquals(1, mailer.receipts("SO-9"));
    }

    private HttpResponse<String> register(String key, String email, String password) throws Exception {
        String json = "{\"email\": \"%s\", \"password\": \"%s\"}".formatted(email, password);
        HttpRequest request = HttpRequest.newBuilder(application.resolve("/customers"))
                .header("Idempotency-Key", key)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(json))
                .build();
        return client.send(request, BodyHandlers.ofString());
    }

    private HttpResponse<String> sendReceipt(String orderNo) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(application.resolve("/receipts/" + orderNo))
                .POST(BodyPublishers.noBody())
                .build();
        return client.send(request, BodyHandlers.ofString());
    }
}
