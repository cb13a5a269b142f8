// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class ShopIT extends AbstractShopIT {
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final String CUSTOMER = "customer=" + UUID.randomUUID();

    @BeforeAll
    static void start() throws Exception {
        startShop(Map.of("database.url", "jdbc:h2:./target/tests-" + UUID.randomUUID()));
    }

    @Test
    void retry_getsTheStoredResponse() {
        assertRunsAndReplays(201, transfer("bob", 5).header(KEY, "retry"));
        assertThat(rows("bob")).isOne();
    }

    @Test
    void concurrentDuplicates_bookOnce() throws Exception {
        Callable<Integer> send = () -> status(transfer("dan", 5).header(KEY, "concurrent"));
        ExecutorService clients = Executors.newCachedThreadPool();
        var responses = clients.invokeAll(Collections.nCopies(4, send));
        clients.shutdown();

        assertThat(responses).map(Future::get).containsOnly(201);
        assertThat(rows("dan")).isOne();
    }

    @Test
    void lossOfRedis_stopsNeitherReplaysNorNewCalls() {
        awaitRedis("up");
        var request = transfer("gus", 5).header(KEY, "before-the-loss");
        assertThat(status(request)).isEqualTo(201);

        redis.stop();
        try {
            assertThat(server.send(request).headers().firstValue(REPLAYED)).hasValue("true");
            assertRunsAndReplays(201, transfer("hal", 5).header(KEY, "after-the-loss"));
            awaitRedis("degraded");
        } finally {
            redis.start();
        }

        awaitRedis("up");
        assertThat(server.send(request).headers().firstValue(REPLAYED)).hasValue("true");
        assertThat(List.of(rows("gus"), rows("hal"))).containsOnly(1);
    }

    @Test
    void failedInsert_releasesTheKey() {
        assertThat(status(transfer("too-long".repeat(10), 5).header(KEY, "failed")))
                .isEqualTo(500);

        assertRunsAndReplays(201, transfer("eve", 5).header(KEY, "failed"));
        assertThat(rows("eve")).isOne();
    }

    @Test
    void reusedOrMissingKey_isRejectedInTheFormatOfTheApi() {
        server.send(transfer("fay", 5).header(KEY, "reused"));

        var reused = server.send(transfer("fay", 500).header(KEY, "reused"));
        assertThat(reused.statusCode()).isEqualTo(422);
        assertThat(reused.body()).startsWith("{\"code\":\"key-reused\",\"message\":");
        var missing = server.send(transfer("fay", 5));
        assertThat(missing.statusCode()).isEqualTo(400);
        assertThat(missing.body()).startsWith("{\"code\":\"key-missing\",\"message\":");
        assertThat(rows("fay")).isOne();
    }

    @Test
    void eachCaller_hasSeparateKeys() {
        assertRunsAndReplays(201, transfer("cid", 5).header(KEY, "shared"));
        assertRunsAndReplays(201, transfer("cid", 5).header(KEY, "shared").header("Authorization", ANN));
        assertThat(rows("cid")).isEqualTo(2);
    }

    @Test
    void preflight_allowsTheKey() {
        var response = server.send(server.request("api/transfers")
                .method("OPTIONS", HttpRequest.BodyPublishers.noBody())
                .header("Origin", "https://shop.example")
                .header("Access-Control-Request-Method", "POST"));

        assertThat(response.headers().firstValue("Access-Control-Allow-Headers"))
                .hasValue("Authorization, Content-Type, Idempotency-Key, X-Requested-With");
    }

    @Test
    void optionalKey_deduplicatesOnlyRequestsThatHaveOne() {
        assertThat(status(numbered("api/invoices", "I-1"))).isEqualTo(204);
        assertThat(status(numbered("api/invoices", "I-1"))).isEqualTo(204);
        assertRunsAndReplays(204, numbered("api/invoices", "I-2").header(KEY, "optional"));
        assertRunsAndReplays(204, numbered("api/invoices", "I-3").header(KEY, "first-payment"));
        assertRunsAndReplays(204, numbered("api/invoices", "I-3").header(KEY, "second-payment"));

        assertThat(rows("I-1")).isEqualTo(2);
        assertThat(rows("I-2")).isOne();
        assertThat(rows("I-3")).isEqualTo(2);
        assertThat(get("api/missing-keys/pay-invoice")).isEqualTo("2");
    }

    @Test
    void declinedPurchase_commitsOnce_andItsErrorIsReplayed() {
        String purchase = "{\"order\": \"PO-1\", \"amount\": %d}";

        assertRunsAndReplays(
                500,
                server.post("api/purchases", JSON, purchase.formatted(5000)).header(KEY, "declined"));
        assertRunsAndReplays(
                204, server.post("api/purchases", JSON, purchase.formatted(5)).header(KEY, "accepted"));

        assertThat(List.of(rows("declined-PO-1"), rows("PO-1"))).containsOnly(1);
    }

    @Test
    void token_placesOneOrder() {
        assertThat(get("order.js")).contains("idempotent/token");
        String token = server.send(server.request("api/idempotent/token").POST(HttpRequest.BodyPublishers.noBody()))
                .body()
                .replaceAll(".*\"token\":\"([^\"]*).*", "$1");

        assertRunsAndReplays(
                200, server.post("api/orders", FORM, "article=SO-9&amount=5").header(KEY, token));
        assertThat(rows("SO-9")).isOne();
    }

    @Test
    void resubmittedForm_getsTheFirstConfirmation() {
        String fields = "article=tea&formId=" + formId("order") + "&amount=";
        var first = server.send(server.post("order", FORM, fields + 5).header("Cookie", CUSTOMER));
        var second = server.send(server.post("order", FORM, fields + 5).header("Cookie", CUSTOMER));

        String confirmation = first.headers().firstValue("Location").orElseThrow();
        assertThat(confirmation).contains("replay=false");
        assertThat(second.headers().firstValue("Location")).hasValue(confirmation.replace("=false", "=true"));
        assertThat(status(server.post("order", FORM, fields + 6).header("Cookie", CUSTOMER)))
                .isEqualTo(422);
        assertThat(rows("tea")).isOne();
    }

    @Test
    void transferWithoutAPositiveAmount_isRejected() {
        assertThat(status(transfer("ida", -5).header(KEY, "negative"))).isEqualTo(400);
        assertThat(status(
                        server.post("api/transfers", JSON, "{\"to\": \"ida\"}").header(KEY, "empty")))
                .isEqualTo(400);
        assertThat(rows("ida")).isZero();
    }

    @Test
    void expiredForm_getsAdvice_andNoStackTrace() {
        var response = server.send(server.post("checkout.xhtml", FORM, "order=order&jakarta.faces.ViewState=1:2"));

        assertThat(response.body()).contains("expired", "your orders").doesNotContain("Exception");
    }

    @Test
    void startPage_linksToPagesThatExist() {
        assertThat(Pattern.compile("href=\"(.*?)\"").matcher(get("")).results())
                .map(link -> status(server.request(link.group(1)).header("Authorization", ANN)))
                .containsOnly(200);
    }

    @Test
    void eachFacesForm_hasANewId() {
        assertThat(formId("checkout.xhtml")).isNotEqualTo(formId("checkout.xhtml"));
    }

    private static void awaitRedis(String state) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(get("/health/ready")).contains("\"redis\":\"" + state + "\""));
    }

    private static HttpRequest.Builder numbered(String path, String number) {
        return server.post(path, JSON, "{\"number\": \"" + number + "\", \"amount\": 5}");
    }

    private static UUID formId(String page) {
        return UUID.fromString(get(page).replaceAll("(?s).*formId\" value=\"([^\"]*).*", "$1"));
    }
}
