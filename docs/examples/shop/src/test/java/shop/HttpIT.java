// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.idempotent.testkit.Deliveries;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import shop.Gateway.Fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Runs the examples of the pages on HTTP and on replays, with problem documents and without anonymous keys. */
class HttpIT extends AbstractShopIT {
    private static final String SAM = credentials("sam");

    private static DatabaseServer database;
    private static Gateway gateway;

    @BeforeAll
    static void start() throws Exception {
        database = new DatabaseServer();
        gateway = new Gateway(
                (key, body) -> server.send(postAs(ANN, "transfers", body).header(KEY, key)));
        startShop(Map.of(
                "database.url", database.url(),
                "h2.socketConnectTimeout", "60000",
                "bank/mp-rest/url", gateway.url(),
                "shop.problem-documents", "true",
                "idempotent.http.allow-anonymous", "false"));
    }

    @AfterAll
    static void stop() throws SQLException {
        gateway.close();
        database.close();
    }

    @Test
    void concurrentDuplicates_haveNoEffect() throws Exception {
        var request = postAs(ANN, "transfers", transferJson("wanda", 5)).header(KEY, "to-wanda");
        Deliveries.assertOnce(() -> assertThat(status(request)).isIn(201, 409), () -> rows("wanda"));
    }

    @Test
    void retry_isReplayed_andAnotherRequestWithItsKey_getsAProblemDocument() {
        String key = "8e03978e-40d5-43e8-bc93-6894a57f9324";
        var request = postAs(ANN, "transfers", transferJson("bob", 5)).header(KEY, key);

        assertResponse(request, """
                HTTP/1.1 201
                Content-Type: application/json
                Location: http://localhost:8080/shop/api/transfers/bob

                {"amount":5,"to":"bob"}
                """);
        assertResponse(request, """
                HTTP/1.1 201
                Content-Type: application/json
                Location: http://localhost:8080/shop/api/transfers/bob
                Idempotent-Replayed: true

                {"amount":5,"to":"bob"}
                """);
        assertResponse(postAs(ANN, "transfers", transferJson("bob", 500)).header(KEY, key), """
                HTTP/1.1 422
                Content-Type: application/problem+json

                {"type":"/shop/api/idempotent/problems/key-reused","code":"key-reused","title":"Key reused","status":422,"detail":"This key belongs to a different request, which may have succeeded. Check its outcome before you send this request with a new key."}
                """);
        assertThat(rows("bob")).isOne();

        assertThat(status(request.setHeader(KEY, "another"))).isEqualTo(201);
        assertThat(rows("bob")).isEqualTo(2);
    }

    @Test
    void builder_reportsADuplicateInTheBody() {
        var donation = postAs(ANN, "donations", transferJson("zoo", 5)).header(KEY, "gift");
        String first = server.send(donation).body();
        assertThat(first).contains("\"duplicate\":false");
        assertThat(server.send(donation).body()).isEqualTo(first.replace("false", "true"));

        var otherAmount = postAs(ANN, "donations", transferJson("zoo", 6));
        assertProblem(400, "key-missing", otherAmount);
        assertProblem(422, "key-reused", otherAmount.header(KEY, "gift"));
        assertThat(rows("zoo")).isOne();

        assertThat(status(otherAmount.setHeader(KEY, "another gift"))).isEqualTo(200);
        assertThat(status(donation.setHeader("Authorization", SAM))).isEqualTo(200);
        assertThat(rows("zoo")).isEqualTo(3);
    }

    @Test
    void keyHeader_replacesTheUsualHeader() {
        assertRunsAndReplays(204, account("A-1/deposits", 5).header("X-Idempotency-Key", "first"));
        assertRunsAndReplays(204, account("A-1/deposits", 5).header("X-Idempotency-Key", "second"));

        assertProblem(400, "key-missing", account("A-1/deposits", 5).header(KEY, "third"));
        assertThat(rows("A-1")).isEqualTo(2);
    }

    @Test
    void anonymousCaller_canSignUp_butNotTransfer() {
        String dora = "{\"name\": \"dora\"}";
        assertRunsAndReplays(204, server.post("api/sign-ups", JSON, dora).header(KEY, "dora"));
        assertThat(rows("dora")).isOne();

        var emil = server.post("api/sign-ups", JSON, "{\"name\": \"emil\"}");
        assertProblem(422, "key-reused", emil.header(KEY, "dora"));
        assertRunsAndReplays(204, emil.setHeader(KEY, "emil"));
        assertProblem(401, "anonymous", transfer("emil", 5).header(KEY, "anonymous"));
        assertThat(rows("emil")).isOne();
    }

    @Test
    void listedStatus_isFinalForItsKey() {
        var withdrawal = account("A-2/withdrawals", 5).header(KEY, "too-early");
        assertThat(status(withdrawal)).isEqualTo(402);
        deposit("A-2");

        var duplicate = server.send(withdrawal);
        assertThat(duplicate.statusCode()).isEqualTo(402);
        assertThat(duplicate.headers().firstValue(REPLAYED)).hasValue("true");
        assertThat(rows("A-2")).isOne();

        assertRunsAndReplays(204, withdrawal.setHeader(KEY, "after-the-deposit"));
        assertThat(rows("A-2")).isEqualTo(2);
    }

    @Test
    void duplicateOfARunningRequest_isToldWhenToRetry() throws Exception {
        deposit("A-3");
        var settlement = postAs(ANN, "accounts/A-3/settlements", "").header(KEY, "slow");
        CompletableFuture<Integer> first;
        try (var lock = database.lock("A-3")) {
            first = CompletableFuture.supplyAsync(() -> status(settlement));
            await().atMost(Duration.ofMinutes(1)).until(() -> database.waitingSessions() == 1);

            var duplicate = assertProblem(409, "in-progress", settlement);
            assertThat(duplicate.headers().firstValue("Retry-After")).hasValue("5");
            lock.rollback();
        }

        assertThat(first.get()).isEqualTo(204);
        assertThat(server.send(settlement).headers().firstValue(REPLAYED)).hasValue("true");
        assertThat(rows("A-3")).isEqualTo(2);
    }

    @Test
    void comparison_includesTheAccount_andIgnoresFieldsOfATry() {
        assertThat(status(cardPayment("A-4", 5, "first try"))).isEqualTo(204);
        assertThat(status(cardPayment("A-4", 5, "second try"))).isEqualTo(204);
        assertProblem(422, "key-reused", cardPayment("A-5", 5, "first try"));
        assertProblem(422, "key-reused", cardPayment("A-4", 6, "first try"));
        assertThat(List.of(rows("A-4"), rows("A-5"))).containsExactly(1, 0);

        assertRunsAndReplays(204, cardPayment("A-5", 5, "first try").setHeader(KEY, "another card payment"));
        assertThat(rows("A-5")).isOne();
    }

    @ParameterizedTest
    @CsvSource({"loop, 201", "parameter, 204", "filter, 204"})
    void client_retriesWithItsKey_andGivesEachRefundItsOwn(String client, int status) {
        gateway.spoilNext(Fault.TIMEOUT, Fault.IN_PROGRESS, Fault.BROKEN_CONNECTION);
        assertThat(status(refund(client + "-1", client, client, 5))).isEqualTo(status);
        assertThat(rows(client)).isOne();

        assertThat(status(refund(client + "-2", client, client, 5))).isEqualTo(status);
        assertThat(rows(client)).isEqualTo(2);
    }

    @Test
    void retryLoop_survivesBrokenConnections_andStopsAtAFinalRejection() {
        // The JDK's HTTP client repeats a request once by itself, so only the second fault reaches the loop.
        gateway.spoilNext(Fault.BROKEN_CONNECTION, Fault.BROKEN_CONNECTION);
        assertThat(status(refund("R-1", "loop", "finn", 5))).isEqualTo(201);

        assertThat(status(refund("R-1", "loop", "finn", 6))).isEqualTo(422);
        assertThat(rows("finn")).isOne();
    }

    @Test
    void fieldThatAFlagHides_staysHidden_andAnotherCallerGetsNoReplay() throws SQLException {
        int storedBefore = database.storedResults();

        assertResponse(postAs(ANN, "quotes/SO-7", ""), """
                HTTP/1.1 200
                Content-Type: application/json

                {"price":100}
                """);
        assertResponse(postAs(ANN, "quotes/SO-7", ""), """
                HTTP/1.1 200
                Content-Type: application/json
                Idempotent-Replayed: true

                {"price":100}
                """);
        assertProblem(403, "not-allowed", postAs(SAM, "quotes/SO-7", ""));

        assertThat(database.storedResults())
                .as("the commit, and then the sent response")
                .isEqualTo(storedBefore + 2);
        assertRunsAndReplays(200, postAs(SAM, "quotes/SO-8", ""));
        assertThat(List.of(rows("SO-7"), rows("SO-8"))).containsOnly(1);
    }

    @Test
    void repeatableFilter_filtersTheReplayForEachCaller() throws SQLException {
        int storedBefore = database.storedResults();

        assertThat(server.send(postAs(SAM, "quotes/by-role/SO-9", "")).body()).isEqualTo("{\"cost\":60,\"price\":100}");
        assertThat(server.send(postAs(ANN, "quotes/by-role/SO-9", "")).body()).isEqualTo("{\"price\":100}");

        assertThat(database.storedResults()).as("only the result").isEqualTo(storedBefore + 1);
        assertRunsAndReplays(200, postAs(ANN, "quotes/by-role/SO-10", ""));
        assertThat(List.of(rows("SO-9"), rows("SO-10"))).containsOnly(1);
    }

    @Test
    void declaredRecords_areStoredOnce() throws SQLException {
        String lines = "[{\"article\": \"tea\", \"quantity\": 2}]";
        int storedBefore = database.storedResults();

        assertRunsAndReplays(200, postAs(ANN, "shipments/SO-11", lines));

        assertThat(database.storedResults()).as("only the result").isEqualTo(storedBefore + 1);
        assertRunsAndReplays(200, postAs(ANN, "shipments/SO-12", lines));
        assertThat(List.of(rows("SO-11"), rows("SO-12"))).containsOnly(1);
    }

    @Test
    void authorizer_repeatsTheMethodsCheckForAReplay() {
        assertThat(status(postAs(ANN, "statements/gus/may", ""))).isEqualTo(403);
        assertRunsAndReplays(200, postAs(SAM, "statements/gus/may", ""));
        assertProblem(403, "not-allowed", postAs(ANN, "statements/gus/may", ""));

        assertRunsAndReplays(200, postAs(ANN, "statements/ann/may", ""));
        assertThat(status(postAs(SAM, "statements/ann/may", ""))).isEqualTo(200);
        assertThat(List.of(rows("fee-gus-may"), rows("fee-ann-may"))).containsOnly(1);
    }

    /** Compares the status, the body, and the headers that the manual shows. The manual's server has port 8080. */
    private static void assertResponse(HttpRequest.Builder request, String expected) {
        var response = server.send(request);
        StringBuilder text = new StringBuilder("HTTP/1.1 " + response.statusCode() + "\n");
        for (String name : List.of("Content-Type", "Location", "Retry-After", REPLAYED)) {
            response.headers().allValues(name).forEach(value -> text.append(name + ": " + value + "\n"));
        }
        text.append("\n" + response.body() + "\n");

        assertThat(text.toString().replace(response.uri().getAuthority(), "localhost:8080"))
                .isEqualTo(expected);
    }

    private static HttpResponse<String> assertProblem(int status, String code, HttpRequest.Builder request) {
        var response = server.send(request);
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.body()).contains("\"code\":\"" + code + "\"");
        return response;
    }

    private static void deposit(String account) {
        assertThat(status(account(account + "/deposits", 5).header("X-Idempotency-Key", account)))
                .isEqualTo(204);
    }

    private static HttpRequest.Builder account(String path, int amount) {
        return postAs(ANN, "accounts/" + path, "{\"amount\": " + amount + "}");
    }

    private static HttpRequest.Builder cardPayment(String account, int amount, String ofThisTry) {
        String body = """
                {"amount": %d, "card": {"token": "T-1", "cryptogram": "%s"}, "sentAt": "%s"}
                """.formatted(amount, ofThisTry, ofThisTry);
        return postAs(ANN, "card-payments", body).header("X-Account", account).header(KEY, "card payment");
    }

    private static HttpRequest.Builder refund(String id, String client, String to, int amount) {
        return postAs(ANN, "refunds/" + id + "/" + client, transferJson(to, amount));
    }

    private static HttpRequest.Builder postAs(String credentials, String path, String json) {
        return server.post("api/" + path, JSON, json).header("Authorization", credentials);
    }
}
