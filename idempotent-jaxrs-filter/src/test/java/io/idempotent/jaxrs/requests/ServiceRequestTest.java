// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.requests;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.GeneratedValue;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.EntityPart;
import jakarta.ws.rs.core.HttpHeaders;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.jaxrs.RequestComparison;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.idempotent.jaxrs.fixtures.AbstractHttpTest.JSON;
import static io.idempotent.jaxrs.fixtures.AbstractHttpTest.isReplay;
import static io.idempotent.jaxrs.fixtures.AbstractHttpTest.problem;
import static io.idempotent.jaxrs.fixtures.AbstractHttpTest.text;
import static org.assertj.core.api.Assertions.assertThat;

/** A service method that takes the request's key replays an equal request, even if the server has made other arguments. */
@SuppressWarnings("NullAway.Init") // JUnit and CDI set the fields.
class ServiceRequestTest {
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final int LIMIT = 200_000;
    private static final AtomicInteger RUNS = new AtomicInteger();

    private static RunningServer server;

    private final String key = UUID.randomUUID().toString();

    /** The stamp differs in each request, as the time of its arrival does. */
    public record Wallet(String owner, UUID stamp) {
        static Wallet of(String owner) {
            return new Wallet(owner, UUID.randomUUID());
        }
    }

    public static class Purchase {
        @GeneratedValue
        @Nullable
        Long id;
    }

    @ApplicationScoped
    public static class Wallets {
        @Transactional
        @Idempotent(name = "open", type = KeyType.OPTIONAL_HEADER)
        public String open(Wallet wallet) {
            return "wallet " + RUNS.incrementAndGet() + " of length "
                    + wallet.owner().length();
        }

        @Transactional
        @Idempotent(name = "reopen", type = KeyType.HEADER, keyHeader = "Request-Id")
        public String reopen(Wallet wallet) {
            return "wallet " + RUNS.incrementAndGet();
        }

        @Transactional
        @Idempotent(name = "declared", type = KeyType.HEADER, payload = "#{wallet}")
        public String declared(Wallet wallet) {
            return "wallet " + RUNS.incrementAndGet();
        }

        @Transactional
        @Idempotent(name = "save", type = KeyType.HEADER)
        public void save(Purchase purchase) {
            purchase.id = (long) RUNS.incrementAndGet();
        }

        @Transactional
        @Idempotent(name = "save-all", type = KeyType.HEADER)
        public void saveAll(List<Purchase> purchases) {
            purchases.forEach(purchase -> purchase.id = (long) RUNS.incrementAndGet());
        }

        @Transactional
        @Idempotent(name = "save-quietly", type = KeyType.HEADER)
        public void saveQuietly(Purchase purchase) {
            purchase.id = (long) RUNS.incrementAndGet();
        }
    }

    @Path("wallets")
    @ApplicationScoped
    public static class Desk {
        @Inject
        Wallets wallets;

        @POST
        @Path("plain")
        public String plain(String body) {
            return wallets.open(Wallet.of(body));
        }

        @POST
        @Path("joined")
        @Transactional
        public String joined(String body) {
            return wallets.open(Wallet.of(body));
        }

        @POST
        @Path("form")
        public String form(@FormParam("owner") String owner) {
            return wallets.open(Wallet.of(owner));
        }

        @POST
        @Path("upload")
        @Consumes("multipart/form-data")
        public String upload(@FormParam("note") EntityPart note) throws IOException {
            return wallets.open(Wallet.of(note.getContent(String.class)));
        }

        @POST
        @Path("bare")
        public String bare() {
            return wallets.open(Wallet.of("ann"));
        }

        @POST
        @Path("own-header")
        public String ownHeader(String body) {
            return wallets.reopen(Wallet.of(body));
        }

        @POST
        @Path("declared")
        public String declared(String body) {
            return wallets.declared(Wallet.of(body));
        }

        @POST
        @Path("injected")
        public String injected(@HeaderParam("X-Account") String account) {
            return wallets.open(Wallet.of(account));
        }

        @POST
        @Path("read")
        public String read(@Context HttpHeaders headers) {
            return wallets.open(Wallet.of(headers.getHeaderString("X-Account")));
        }

        @POST
        @Path("ignored")
        @RequestComparison(ignoredHeaders = "X-Account", ignoredFields = "sentAt")
        public String ignored(@HeaderParam("X-Account") String account, String body) {
            return wallets.open(Wallet.of(body));
        }

        @POST
        @Path("unstamped")
        public String unstamped(@HeaderParam("X-Account") String trace, InputStream body) throws IOException {
            String length = String.valueOf(body.transferTo(OutputStream.nullOutputStream()));
            return length + ": " + wallets.open(new Wallet(length, new UUID(0, 0)));
        }

        @POST
        @Path("id")
        public String id() {
            Purchase purchase = new Purchase();
            wallets.save(purchase);
            return "id " + purchase.id;
        }

        @POST
        @Path("ids")
        public String ids() {
            Purchase purchase = new Purchase();
            wallets.saveAll(List.of(purchase));
            return "id " + purchase.id;
        }

        @POST
        @Path("no-result")
        public void noResult() {
            wallets.save(new Purchase());
        }

        @POST
        @Path("stored")
        public String stored() {
            Purchase purchase = new Purchase();
            purchase.id = 7L;
            wallets.save(purchase);
            return "saved";
        }

        @POST
        @Path("suppressed")
        public String suppressed() {
            wallets.saveQuietly(new Purchase());
            return "saved";
        }
    }

    @BeforeAll
    static void start() throws Exception {
        server = RunningServer.with(
                Map.of(
                        "idempotent.store", "auto",
                        "idempotent.http.max-request-body", String.valueOf(LIMIT),
                        "idempotent.suppress-checks", "save-quietly:893"),
                Desk.class,
                TestLogin.class);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void countFromZero() {
        RUNS.set(0);
    }

    private HttpRequest.Builder request(String path) {
        return server.request("wallets/" + path)
                .header(TestLogin.HEADER, "ann")
                .header(path.startsWith("own-header") ? "Request-Id" : "Idempotency-Key", key)
                .POST(BodyPublishers.noBody());
    }

    private HttpResponse<byte[]> post(String path, String type, String body) throws Exception {
        return server.send(request(path).header("Content-Type", type).POST(BodyPublishers.ofString(body)));
    }

    private static void assertReplayed(HttpResponse<byte[]> first, HttpResponse<byte[]> retry) {
        assertThat(first.statusCode()).as(text(first)).isBetween(200, 204);
        assertThat(text(retry)).isEqualTo(text(first));
        assertThat(isReplay(retry)).isTrue();
        assertThat(RUNS).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "joined", "own-header"})
    void equalJson_isReplayed_andOtherJsonIsRejected(String path) throws Exception {
        assertReplayed(post(path, JSON, "{\"a\":1,\"b\":2}"), post(path, JSON, "{ \"b\": 2, \"a\": 1.0 }"));

        assertThat(problem(post(path, JSON, "{\"a\":1,\"b\":3}"))).isEqualTo("key-reused");
        assertThat(problem(post(path + "?till=2", JSON, "{\"a\":1,\"b\":2}"))).isEqualTo("key-reused");
        assertThat(RUNS).hasValue(1);
    }

    @Test
    void largeJson_isComparedByValue() throws Exception {
        String note = "\"note\":\"" + "x".repeat(LIMIT / 2) + "\"";

        assertReplayed(post("plain", JSON, "{\"a\":1," + note + "}"), post("plain", JSON, "{" + note + ",\"a\":1}"));
        assertThat(problem(post("plain", JSON, "{\"a\":2," + note + "}"))).isEqualTo("key-reused");
    }

    @Test
    void equalForm_isReplayed_andStillReachesTheResource() throws Exception {
        HttpResponse<byte[]> first = post("form", FORM, "owner=anna&b=2");

        assertThat(text(first)).isEqualTo("wallet 1 of length 4");
        assertReplayed(first, post("form", FORM, "b=2&owner=anna"));
        assertThat(problem(post("form", FORM, "owner=bob&b=2"))).isEqualTo("key-reused");
    }

    @Test
    void equalUpload_isReplayed_withAnyBoundary() throws Exception {
        HttpResponse<byte[]> first = upload("one", "hello");

        assertThat(text(first)).isEqualTo("wallet 1 of length 5");
        assertReplayed(first, upload("two", "hello"));
        assertThat(problem(upload("one", "other"))).isEqualTo("key-reused");
    }

    private HttpResponse<byte[]> upload(String boundary, String note) throws Exception {
        String body = "--%s\r\nContent-Disposition: form-data; name=\"note\"\r\n\r\n%s\r\n--%s--\r\n"
                .formatted(boundary, note, boundary);
        return post("upload", "multipart/form-data;boundary=" + boundary, body);
    }

    @Test
    void requestWithoutABody_isReplayed() throws Exception {
        assertReplayed(server.send(request("bare")), server.send(request("bare")));
    }

    @Test
    void chunkedBody_isReplayed() throws Exception {
        assertReplayed(server.send(chunked("plain", 100)), server.send(chunked("plain", 100)));
        assertThat(problem(server.send(chunked("plain", 101)))).isEqualTo("key-reused");
    }

    private HttpRequest.Builder chunked(String path, int length) {
        byte[] body = "x".repeat(length).getBytes(StandardCharsets.US_ASCII);
        return request(path)
                .header("Content-Type", "text/plain")
                .POST(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body)));
    }

    @ParameterizedTest
    @ValueSource(ints = {LIMIT, LIMIT + 1, 3 * LIMIT})
    void bodyOfAnySize_reachesTheResourceWhole_andEqualArgumentsAreARetry(int length) throws Exception {
        HttpResponse<byte[]> first = server.send(chunked("unstamped", length).header("X-Account", "1"));

        assertThat(text(first)).startsWith(length + ": ");
        assertReplayed(first, post("unstamped", "text/plain", "x".repeat(length)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"injected", "read"})
    void headerThatTheResourceReads_isCompared(String path) throws Exception {
        assertReplayed(
                server.send(request(path).header("X-Account", "north")),
                server.send(request(path).header("X-Account", "north")));

        assertThat(problem(server.send(request(path).header("X-Account", "south"))))
                .isEqualTo("key-reused");
    }

    @Test
    void requestComparison_ofTheResource_applies() throws Exception {
        HttpRequest.Builder first = request("ignored").headers("X-Account", "north", "Content-Type", JSON);
        HttpRequest.Builder retry = request("ignored").headers("X-Account", "south", "Content-Type", JSON);

        assertReplayed(
                server.send(first.POST(BodyPublishers.ofString("{\"a\":1,\"sentAt\":1}"))),
                server.send(retry.POST(BodyPublishers.ofString("{\"a\":1,\"sentAt\":2}"))));
    }

    @Test
    void declaredPayload_isAllThatIsCompared() throws Exception {
        post("declared", JSON, "{}");

        assertThat(problem(post("declared", JSON, "{}"))).isEqualTo("key-reused");
    }

    @ParameterizedTest
    @ValueSource(strings = {"id", "ids"})
    void retry_getsNoSuccessWithoutTheGeneratedId(String path) throws Exception {
        assertThat(text(server.send(request(path)))).isEqualTo("id 1");

        HttpResponse<byte[]> retry = server.send(request(path));

        assertThat(problem(retry)).isEqualTo("answer-gone");
        assertThat(RUNS).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"no-result", "stored", "suppressed"})
    void retry_isReplayed_ifItCannotLackTheId(String path) throws Exception {
        assertReplayed(server.send(request(path)), server.send(request(path)));
    }
}
