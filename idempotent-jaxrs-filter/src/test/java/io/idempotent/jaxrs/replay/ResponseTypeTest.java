// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import java.net.http.HttpResponse;
import java.util.List;

import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Responses of every type, while Redis has their bytes and after it has lost them. */
class ResponseTypeTest extends AbstractHttpTest {

    private static HttpResponse<byte[]> sent(String path, String key, String accept) throws Exception {
        return send(post(ann("types/" + path, key).header("Accept", accept), "text/plain", "caf\u00e9"));
    }

    @ParameterizedTest
    @CsvSource({
        "xml,        '*/*'",
        "xml,        application/xml",
        "named,      '*/*'",
        "either,     application/xml",
        "either,     'application/xml, application/json'",
        "json,       application/json",
        "json,       '*/*'",
        "either,     application/json",
        "either,     'application/json, application/xml;q=0.5'",
        "latin,      '*/*'",
        "latin-json, '*/*'",
        "either,     '*/*'",
        "text,       text/plain",
        "text,       '*/*'",
        "undeclared, '*/*'",
        "stream,     '*/*'",
        "values,     '*/*'",
        "tagged,     '*/*'",
        "bytes,      '*/*'"
    })
    void responseOfEveryType_isTheSameWithoutRedis(String path, String accept) throws Exception {
        String key = "kept " + path + accept.length();
        HttpResponse<byte[]> first = sent(path, quoted(key), accept);
        HttpResponse<byte[]> second = sent(path, quoted(key), accept);
        redis.command("FLUSHALL");
        HttpResponse<byte[]> third = sent(path, quoted(key), accept);

        assertThat(first.statusCode()).isEqualTo(200);
        assertSame(first, second);
        assertSame(first, third);
        assertThat(isReplay(third)).isTrue();
    }

    @Test
    void download_staysADownload() throws Exception {
        HttpResponse<byte[]> first = sent("download", "download", "*/*");
        HttpResponse<byte[]> second = sent("download", "download", "*/*");
        redis.command("FLUSHALL");
        HttpResponse<byte[]> third = sent("download", "download", "*/*");

        for (HttpResponse<byte[]> again : List.of(second, third)) {
            assertSame(first, again);
            assertThat(isReplay(again)).isTrue();
            for (String name : List.of(
                    "Content-Encoding",
                    "Content-Disposition",
                    "Content-Security-Policy",
                    "X-Content-Type-Options",
                    "Cache-Control")) {
                assertThat(again.headers().allValues(name))
                        .as(name)
                        .hasSize(1)
                        .isEqualTo(first.headers().allValues(name));
            }
        }
    }

    /** What the second client accepts does not change what the first one got. */
    @ParameterizedTest
    @ValueSource(strings = {"application/xml", "*/*"})
    void otherAccept_getsTheFirstResponse(String accept) throws Exception {
        String key = "other" + accept.length();
        HttpResponse<byte[]> first = sent("either", key, "application/json");
        redis.command("FLUSHALL");
        HttpResponse<byte[]> second = sent("either", key, accept);

        assertSame(first, second);
    }

    private static String quoted(String key) {
        return '"' + key + '"';
    }
}
