// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.AfterAll;
import redis.embedded.RedisServer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** Runs the shop with a Redis of its own for the tests of one class. */
abstract class AbstractShopIT {
    static final String KEY = "Idempotency-Key";
    static final String REPLAYED = "Idempotent-Replayed";
    static final String JSON = "application/json";
    static final String ANN = credentials("ann");

    static RedisServer redis;
    static Server server;

    static void startShop(Map<String, String> settings) throws IOException {
        int port = Server.freePort();
        redis = RedisServer.builder()
                .bind("127.0.0.1")
                .port(port)
                .setting("save \"\"")
                .build();
        redis.start();
        Map<String, String> withRedis = new HashMap<>(settings);
        withRedis.put("idempotent.redis.address", "redis://127.0.0.1:" + port);
        server = new Server(withRedis);
        server.start();
    }

    @AfterAll
    static void stopShop() throws InterruptedException {
        redis.stop();
        server.kill();
    }

    static String credentials(String user) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":secret").getBytes(UTF_8));
    }

    static void assertRunsAndReplays(int status, HttpRequest.Builder request) {
        var first = server.send(request);
        var retry = server.send(request);

        assertThat(List.of(first.statusCode(), retry.statusCode())).containsOnly(status);
        assertThat(retry.body()).isEqualTo(first.body());
        assertThat(first.headers().firstValue(REPLAYED)).isEmpty();
        assertThat(retry.headers().firstValue(REPLAYED)).hasValue("true");
    }

    static HttpRequest.Builder transfer(String to, int amount) {
        return server.post("api/transfers", JSON, transferJson(to, amount));
    }

    static String transferJson(String to, int amount) {
        return "{\"to\": \"" + to + "\", \"amount\": " + amount + "}";
    }

    static int status(HttpRequest.Builder request) {
        return server.send(request).statusCode();
    }

    static int rows(String order) {
        return Integer.parseInt(get("api/ledger/" + order));
    }

    static String get(String path) {
        return server.send(server.request(path)).body().strip();
    }
}
