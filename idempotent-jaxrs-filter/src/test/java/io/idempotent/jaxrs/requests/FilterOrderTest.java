// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.requests;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPInputStream;

import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.Bodies;
import io.idempotent.jaxrs.fixtures.Company;
import io.idempotent.jaxrs.fixtures.ServerSettings;
import io.idempotent.jaxrs.tokens.TokenEndpointTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The idempotency filter runs between the application's own layers and its method. */
class FilterOrderTest extends AbstractHttpTest {

    private static HttpResponse<byte[]> sent(String path, String key, String layer) throws Exception {
        return send(post(ann("customers/" + path, key).header(Company.Layers.HEADER, layer), "text/plain", "x"));
    }

    private static String shown(HttpResponse<byte[]> answer) throws IOException {
        boolean isPacked = answer.headers().firstValue("Content-Encoding").isPresent();
        String body = isPacked
                ? new String(
                        new GZIPInputStream(new ByteArrayInputStream(answer.body())).readAllBytes(),
                        StandardCharsets.UTF_8)
                : text(answer);
        return answer.headers().allValues("Link") + body.replaceAll("\\d+", "1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "none     | {\"number\":1}",
                "envelope | {\"data\":{\"number\":1}}",
                "link     | {\"number\":1}",
                "gzip     | {\"number\":1}",
                "prefix   | )]}',1{\"number\":1}"
            })
    void layer_isThereOnce(String layer, String body) throws Exception {
        for (String path : new String[] {"result", "response"}) {
            long before = effects("customers");
            HttpResponse<byte[]> first = sent(path, layer, layer);
            HttpResponse<byte[]> second = sent(path, layer, layer);
            redis.command("FLUSHALL");
            HttpResponse<byte[]> third = sent(path, layer, layer);

            assertThat(shown(first).replace("\n", "1")).endsWith(body);
            assertSame(first, second);
            assertSame(first, third);
            assertThat(shown(second)).isEqualTo(shown(first));
            assertThat(shown(third)).isEqualTo(shown(first));
            assertThat(isReplay(third)).isTrue();
            assertThat(effects("customers")).isEqualTo(before + 1);
        }
    }

    /** All that JAX-RS must know stands on interfaces. */
    @Test
    void annotationOfOneMethod_isForItAlone() throws Exception {
        HttpResponse<byte[]> first = send(post(ann("clerks/response", "clerk"), "text/plain", "x"));
        HttpResponse<byte[]> second = send(post(ann("clerks/response", "clerk"), "text/plain", "x"));
        send(post(ann("clerks/result", "clerk"), "text/plain", "x"));
        HttpResponse<byte[]> unguarded = send(post(ann("clerks/result", "clerk"), "text/plain", "x"));

        assertThat(first.statusCode()).isEqualTo(201);
        assertSame(first, second);
        assertThat(isReplay(second)).isTrue();
        assertThat(unguarded.statusCode()).isEqualTo(200);
        assertThat(isReplay(unguarded)).isFalse();
    }

    /** JAX-RS knows it from an interface that leaves the type of its argument open. */
    @Test
    void methodOfAGenericInterface_isIntercepted() throws Exception {
        String order = "{\"article\":\"pen\",\"count\":1}";
        HttpResponse<byte[]> first = send(post(ann("orders/made", "made"), JSON, order));
        HttpResponse<byte[]> second = send(post(ann("orders/made", "made"), JSON, order));

        assertThat(first.statusCode()).isEqualTo(201);
        assertSame(first, second);
        assertThat(isReplay(second)).isTrue();
    }

    @Test
    void envelope_isThereOnce() throws Exception {
        assertSame(sent("result", "once", "envelope"), sent("result", "once", "envelope"));
    }

    /** As after a crash between commit and response: the duplicate is the first to get it. */
    @Test
    @ServerSettings(ServerSettings.DECLARED_PROVIDERS)
    void responseThatWasNeverSent_getsItsLayers() throws Exception {
        HttpResponse<byte[]> unseen = send(post(
                ann("customers/result", "unsent")
                        .header(Company.Layers.HEADER, "envelope")
                        .header(Bodies.Hiding.HEADER, "1"),
                "text/plain",
                "x"));
        HttpResponse<byte[]> second = afterwards(() -> sent("result", "unsent", "envelope"));

        assertThat(text(second)).isEqualTo(text(unseen)).startsWith("{\"data\":{");
        assertThat(isReplay(second)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"result", "response"})
    void customerWhoWasSuspended_getsNoStoredResponse(String path) throws Exception {
        assertThat(sent(path, "suspended", "none").statusCode()).isLessThan(300);

        assertThat(sent(path, "suspended", "suspended").statusCode()).isEqualTo(403);
    }

    /** Each of them sees the other's use, although one keeps it in the database and one in Redis alone. */
    @Test
    void oneToken_runsOneOperation_whateverTheirStores() throws Exception {
        for (String[] paths : new String[][] {{"tokens", "tokens-volatile"}, {"tokens-volatile", "tokens"}}) {
            String token = TokenEndpointTest.token("ann");

            assertThat(send(post(ann("desk/" + paths[0], token), "text/plain", "x"))
                            .statusCode())
                    .isLessThan(300);
            assertThat(problem(send(post(ann("desk/" + paths[1], token), "text/plain", "x"))))
                    .isEqualTo("key-reused");
        }
    }
}
