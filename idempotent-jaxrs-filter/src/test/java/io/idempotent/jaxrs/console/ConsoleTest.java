// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.console;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.TestLogin;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Who gets the console, and how. What it does is tried in a browser. */
class ConsoleTest extends AbstractHttpTest {
    private static final String OPERATOR = "olga operator";
    private static final Pattern LINK = Pattern.compile("(?:href|src)=\"([^\"#]+)\"");

    private static HttpResponse<byte[]> get(String path) throws Exception {
        return send(server.request(path).header(TestLogin.HEADER, OPERATOR));
    }

    @ParameterizedTest
    @CsvSource({
        "'',text/html",
        "/page.js,text/javascript",
        "/json.js,text/javascript",
        "/pager.js,text/javascript",
        "/pasted.js,text/javascript",
        "/page.css,text/css",
        "/icon.svg,image/svg+xml"
    })
    void operators_getEachFile(String path, String type) throws Exception {
        HttpResponse<byte[]> answer = get("idempotent/console" + path);

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue("Content-Type").orElseThrow()).startsWith(type);
        assertThat(answer.headers().firstValue("X-Frame-Options")).hasValue("DENY");
        assertThat(answer.headers().firstValue("Cache-Control")).hasValue("no-store");
        assertThat(answer.headers().firstValue("Content-Security-Policy").orElseThrow())
                .contains("default-src 'none'", "script-src 'self'", "frame-ancestors 'none'")
                .doesNotContain("unsafe", "*", "http");
    }

    /** Its links are relative, and a slash at the end changes what they mean. */
    @ParameterizedTest
    @ValueSource(strings = {"idempotent/console", "idempotent/console/"})
    void everyFileThatThePageNames_isThere(String path) throws Exception {
        HttpResponse<byte[]> page = get(path);
        List<String> links =
                LINK.matcher(text(page)).results().map(link -> link.group(1)).toList();

        assertThat(links).hasSize(3).allSatisfy(link -> {
            HttpRequest.Builder request =
                    HttpRequest.newBuilder(page.uri().resolve(link)).header(TestLogin.HEADER, OPERATOR);
            assertThat(send(request).statusCode()).isEqualTo(200);
        });
    }

    @ParameterizedTest
    @CsvSource({"GET,''", "GET,/page.js", "HEAD,''", "POST,''", "PUT,/page.js", "PATCH,''", "DELETE,''", "OPTIONS,''"})
    void nobodyElse_learnsThatItExists(String method, String path) throws Exception {
        assertThat(seen(method, "idempotent/console" + path)).isEqualTo(seen(method, "idempotent/consola" + path));
    }

    private static String seen(String method, String path) throws Exception {
        HttpResponse<byte[]> answer = send(server.request(path)
                .header(TestLogin.HEADER, "ann")
                .method(method, HttpRequest.BodyPublishers.noBody()));
        Map<String, Object> headers = new TreeMap<>(answer.headers().map());
        headers.remove("date");
        return answer.statusCode() + " " + headers + text(answer).replace("consola", "console");
    }
}
