// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.problems;

import java.io.StringReader;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;

import jakarta.json.Json;

import io.idempotent.Refusal;
import io.idempotent.jaxrs.fixtures.Refusing;
import io.idempotent.jaxrs.fixtures.RunningServer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Where the types of problems lead. */
class ProblemTypesTest {

    private static String type(RunningServer server) throws Exception {
        return Json.createReader(
                        new StringReader(server.get("refuse/KeyReusedException").body()))
                .readObject()
                .getString("type");
    }

    /** Whatever the application registers. */
    @Test
    void type_leadsToAPageOfTheApplication() throws Exception {
        try (RunningServer server = RunningServer.of(Refusing.class)) {
            HttpResponse<String> page = server.get(type(server));

            assertThat(type(server)).isEqualTo("/idempotent/problems/key-reused");
            assertThat(page.statusCode()).isEqualTo(200);
            assertThat(page.body()).contains("Key reused", "422", Refusal.KEY_REUSED.detail());
            assertThat(server.get("idempotent/problems/none").statusCode()).isEqualTo(404);

            HttpResponse<byte[]> head =
                    server.send(server.request(type(server)).method("HEAD", HttpRequest.BodyPublishers.noBody()));
            assertThat(head.statusCode()).isEqualTo(200);
            assertThat(head.headers().firstValue("Content-Type"))
                    .isEqualTo(page.headers().firstValue("Content-Type"));
            assertThat(head.body()).isEmpty();
        }
    }

    @Test
    void configuredBase_beginsEveryType() throws Exception {
        try (RunningServer server = RunningServer.with(
                Map.of("idempotent.http.problem-base", "https://docs.example/errors#"), Refusing.class)) {
            assertThat(type(server)).isEqualTo("https://docs.example/errors#key-reused");
        }
    }
}
